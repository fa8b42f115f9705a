package dev.torc.script.interpreter;

import dev.torc.script.syntax.Expression;
import dev.torc.script.value.LuaNumber;
import dev.torc.script.value.LuaString;
import dev.torc.script.value.LuaTable;
import org.jspecify.annotations.Nullable;

/** Reads of table fields. */
final class Indexing {
    private Indexing() {}

    /** {@code object.name} */
    static final class Field extends Node {
        private final Node object;
        private final LuaString key;
        private final Site site;
        private final Expression objectName;

        Field(Node object, LuaString key, Site site, Expression objectName) {
            this.object = object;
            this.key = key;
            this.site = site;
            this.objectName = objectName;
        }

        @Override
        @Nullable Object compute(Frame frame) {
            Object holder = object.eval(frame);
            if (holder instanceof LuaTable table) {
                Object value = table.field(key, frame.lua);
                if (value != null || table.metatable() == null) {
                    return value;
                }
            }
            return Metamethods.index(frame.lua, holder, key, site, objectName);
        }
    }

    /** {@code object[key]} */
    static final class Element extends Node {
        private final Node object;
        private final Node key;
        private final Site site;
        private final Expression objectName;

        Element(Node object, Node key, Site site, Expression objectName) {
            this.object = object;
            this.key = key;
            this.site = site;
            this.objectName = objectName;
        }

        @Override
        @Nullable Object compute(Frame frame) {
            Object holder = object.eval(frame);
            if (key instanceof Variables.Counter counter && holder instanceof LuaTable table) {
                Object item = table.item(frame.numbers[counter.slot]);
                if (item != null) {
                    return item;
                }
            }
            return find(frame, holder);
        }

        private @Nullable Object find(Frame frame, @Nullable Object holder) {
            double number = key.number(frame);
            if (holder instanceof LuaTable table && !Double.isNaN(number)) {
                Object value = table.get(number);
                return value != null || table.metatable() == null
                        ? value
                        : Metamethods.index(frame.lua, holder, LuaNumber.of(number), site, objectName);
            }
            Object any = frame.box(number);
            if (holder instanceof LuaTable table) {
                Object value = table.get(any);
                if (value != null || table.metatable() == null) {
                    return value;
                }
            }
            return Metamethods.index(frame.lua, holder, any, site, objectName);
        }
    }

    /** {@code #operand} */
    static final class Length extends Node {
        private final Node operand;
        private final Site site;
        private final Expression name;

        Length(Node operand, Site site, Expression name) {
            this.operand = operand;
            this.site = site;
            this.name = name;
        }

        @Override
        @Nullable Object compute(Frame frame) {
            Object value = operand.eval(frame);
            return value instanceof LuaTable table
                    ? LuaNumber.of(table.length())
                    : Metamethods.length(frame.lua, value, site, name);
        }
    }
}
