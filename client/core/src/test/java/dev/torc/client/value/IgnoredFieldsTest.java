package dev.torc.client.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIgnoreType;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.torc.client.error.ValueException;
import java.lang.reflect.Type;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The check of a value does not touch what stays out of JSON. */
class IgnoredFieldsTest {
    /** Fails like a lazy collection whose session has ended. */
    static final class Lazy extends AbstractList<String> {
        @Override
        public String get(int index) {
            throw new IllegalStateException("no session");
        }

        @Override
        public int size() {
            throw new IllegalStateException("no session");
        }
    }

    public static class Entity {
        public int id;
        List<String> orders = new ArrayList<>();

        public List<String> getOrders() {
            return orders;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Entity entity && id == entity.id;
        }

        @Override
        public int hashCode() {
            return id;
        }
    }

    public static class ByGetter extends Entity {
        @JsonIgnore
        @Override
        public List<String> getOrders() {
            return orders;
        }
    }

    public static class BySetter extends Entity {
        @JsonIgnore
        public void setOrders(List<String> orders) {
            this.orders = orders;
        }
    }

    public static class ByAccess extends Entity {
        @JsonProperty(access = JsonProperty.Access.WRITE_ONLY)
        @Override
        public List<String> getOrders() {
            return orders;
        }
    }

    @JsonIgnoreProperties("orders")
    public static class ByClass extends Entity {}

    public static class ByParent extends ByClass {}

    @JsonIncludeProperties("id")
    public static class ByOmission extends Entity {}

    @JsonIgnoreType
    public static class Session extends Entity {}

    public static class Invoice {
        @JsonIgnoreProperties("orders")
        public List<Entity> customers = new ArrayList<>();

        public Session session = new Session();
        public Entity seller = new Entity();
    }

    static Stream<Entity> entities() {
        return Stream.of(
                new ByGetter(), new BySetter(), new ByAccess(), new ByClass(), new ByParent(), new ByOmission());
    }

    @ParameterizedTest
    @MethodSource("entities")
    void anIgnoredCollectionIsNotLoaded(Entity entity) {
        entity.id = 7;
        entity.orders = new Lazy();
        ValueCodec<Entity> declared = ValueCodec.json((Type) entity.getClass());
        ValueCodec<Object> named =
                new FieldJson(getClass().getClassLoader(), List.of("dev.torc.client.")).values(Object.class);
        assertThat(declared.decode(declared.encode(entity))).isEqualTo(entity);
        assertThat(named.decode(named.encode(entity))).isEqualTo(entity);
    }

    public static class Customer extends Entity {
        private List<String> mNotes = new ArrayList<>();

        public List<String> getNotes() {
            return mNotes;
        }

        public void setNotes(List<String> notes) {
            mNotes = notes;
        }
    }

    public static class Visitor extends Entity {
        private Collection<String> visits = new ArrayList<>();
        private final Entity details = new Entity();
    }

    @Test
    void aPrivateCollectionWithoutAGetterIsNotLoaded() {
        Visitor visitor = new Visitor();
        visitor.visits = new Lazy();
        visitor.details.orders = new Lazy();
        ValueCodec<Visitor> codec = ValueCodec.json(Visitor.class);
        assertThat(codec.decode(codec.encode(visitor)).visits).isEmpty();

        visitor.visits = new TreeSet<>(Comparator.reverseOrder());
        assertThatThrownBy(() -> codec.encode(visitor)).hasMessageContaining("visits.comparator");
    }

    /** Tells whether it is loaded, as Hibernate's collections do. */
    public static final class Bag extends AbstractList<String> {
        @Override
        public String get(int index) {
            throw new IllegalStateException("no session");
        }

        @Override
        public int size() {
            throw new IllegalStateException("no session");
        }

        public boolean wasInitialized() {
            return false;
        }
    }

    public static class Guest {
        public int id;
        private List<String> visits = new ArrayList<>();
        private final Entity details = new Entity();
        private @Nullable Object note;
    }

    @Test
    void aClassWithoutEqualsMayLoseACollectionThatWasNeverLoaded() {
        ValueCodec<Guest> codec = ValueCodec.json(Guest.class);
        Guest guest = new Guest();
        guest.id = 7;
        guest.visits = Collections.unmodifiableList(new Bag());
        guest.details.orders = new Bag();
        guest.note = new Bag();
        assertThat(codec.decode(codec.encode(guest)).id).isEqualTo(7);

        guest.visits = List.of("Monday");
        assertThatThrownBy(() -> codec.encode(guest)).hasMessageContaining("visits was");
    }

    @Test
    void aCollectionThatMayBeLazyIsRefusedUntouched() {
        ValueCodec<Guest> codec = ValueCodec.json(Guest.class);
        Guest guest = new Guest();
        guest.visits = new Lazy();
        assertThatThrownBy(() -> codec.encode(guest))
                .hasMessageContainingAll("visits was", "Lazy", "@JsonIgnore")
                .hasMessageNotContaining("no session");

        guest.visits = new ArrayList<>();
        guest.note = List.of(new Lazy());
        assertThatThrownBy(() -> codec.encode(guest))
                .hasMessageContaining("note was")
                .hasMessageNotContaining("no session");
    }

    @Test
    void aGetterOfAnotherNameKeepsItsFieldChecked() {
        Customer customer = new Customer();
        customer.setNotes(new ArrayList<>() {
            @Override
            public String toString() {
                return "special";
            }
        });
        assertThatThrownBy(() -> ValueCodec.json(Customer.class).encode(customer))
                .hasMessageContaining("mNotes");
    }

    @Test
    void aFieldIgnoresPropertiesOnlyOfItsOwnValues() {
        ValueCodec<Invoice> codec = ValueCodec.json(Invoice.class);
        Invoice invoice = new Invoice();
        invoice.customers.add(new Entity());
        invoice.customers.get(0).orders = new Lazy();
        invoice.session.orders = new Lazy();
        assertThat(codec.decode(codec.encode(invoice)).customers).containsExactly(new Entity());

        invoice.seller.orders = new ArrayList<>() {
            @Override
            public String toString() {
                return "special";
            }
        };
        assertThatThrownBy(() -> codec.encode(invoice))
                .isInstanceOf(ValueException.class)
                .hasMessageContaining("seller.orders");
    }
}
