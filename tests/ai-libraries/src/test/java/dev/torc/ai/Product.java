package dev.torc.ai;

import java.util.List;
import java.util.Map;

/** A document with a tag, a number and a text beside its content. */
record Product(String id, String text, String brand, int price, String note) {
    /** The products stand in the order of their distance from this question. */
    static final String QUESTION = "kettle tea";

    static final List<Product> ALL = List.of(
            new Product("kettle", "a kettle for tea", "acme", 20, "boils water quickly"),
            new Product("tea", "green tea", "leaf house", 5, "needs hot water"),
            new Product("bicycle", "a bicycle with tea", "acme", 300, "rides quickly"),
            new Product("rose", "a rose for the garden", "bloom", 8, "needs water"));

    Map<String, Object> metadata() {
        return Map.of("brand", brand, "price", price, "note", note);
    }
}
