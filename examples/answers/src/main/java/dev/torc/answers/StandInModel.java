package dev.torc.answers;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Stands in for a language model, and understands nothing: it tells the prices of the products that a question names.
 */
final class StandInModel implements Model {
    private static final String NAMED =
            "SELECT id, name, price FROM product WHERE strpos(lower(?), name) > 0 ORDER BY id";

    private final Connection database;

    StandInModel(Connection database) {
        this.database = database;
    }

    @Override
    public Answer answer(String question) throws SQLException {
        List<String> sentences = new ArrayList<>();
        List<String> sources = new ArrayList<>();
        try (PreparedStatement query = database.prepareStatement(NAMED)) {
            query.setString(1, question);
            try (ResultSet row = query.executeQuery()) {
                while (row.next()) {
                    sentences.add("The " + row.getString("name") + " costs $" + row.getInt("price") + ".");
                    sources.add("product:" + row.getInt("id"));
                }
            }
        }
        if (sources.isEmpty()) { // any new or renamed product may make this answer wrong
            return new Answer("We do not sell that.", List.of("product:any"));
        }
        return new Answer(String.join(" ", sentences), sources);
    }
}
