package dev.torc.acceptance.sharing;

import static java.lang.classfile.TypeKind.INT;
import static java.lang.classfile.TypeKind.LONG;
import static java.lang.classfile.TypeKind.REFERENCE;

import dev.torc.acceptance.sharing.probe.Probe;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.ArrayLoadInstruction;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.List;
import java.util.function.Consumer;

/** Adds a call of {@link Probe} before each access to memory in one method. */
final class ProbedMethod implements CodeTransform {
    private static final ClassDesc PROBE = ClassDesc.of(Probe.class.getName());
    private static final MethodTypeDesc REPORT =
            MethodTypeDesc.ofDescriptor("(Ljava/lang/Object;JJLjava/lang/Object;IZ)V");

    /** Stands for an operand that an access does not have: no target, the place 0 or the length 1. */
    private static final int NONE = -1;

    private final ClassModel type;
    private final MethodModel method;
    private final String name;

    ProbedMethod(ClassModel type, MethodModel method) {
        this.type = type;
        this.method = method;
        this.name = type.thisClass().asSymbol().displayName() + "." + method.methodName() + "()";
    }

    @Override
    public void atStart(CodeBuilder code) {
        if (method.flags().has(AccessFlag.SYNCHRONIZED)) {
            if (method.flags().has(AccessFlag.STATIC)) {
                code.ldc(type.thisClass());
            } else {
                code.aload(0);
            }
            monitor(code);
            code.pop();
        }
    }

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
        switch (element) {
            case FieldInstruction field -> field(code, field);
            case ArrayLoadInstruction _ -> element(code, List.of(REFERENCE, INT), false);
            case ArrayStoreInstruction store -> element(code, List.of(REFERENCE, INT, store.typeKind()), true);
            case MonitorInstruction monitor when monitor.opcode() == Opcode.MONITORENTER -> monitor(code);
            case InvokeInstruction call -> call(code, call);
            default -> {}
        }
        code.with(element);
        if (element instanceof FieldInstruction field && findsLibraryObject(field)) {
            code.dup().lconst_0().lconst_0().ldc(site(field));
            report(code, Probe.FOUND, false);
        } else if (element instanceof InvokeInstruction call && isBackground(call)) {
            background(code, 0);
        }
    }

    /** Arrays and the JDK's objects are named after the field of Torc's that holds them. */
    private boolean findsLibraryObject(FieldInstruction field) {
        return (field.opcode() == Opcode.GETFIELD || field.opcode() == Opcode.GETSTATIC)
                && type.thisClass().asInternalName().startsWith("dev/torc/")
                && field.type().stringValue().matches("\\[.*|Ljava/(util/(?!function).*|lang/Object;)");
    }

    /** Housekeeping and the exchange of eviction hints are paced by time, however many commands run. */
    private static boolean isBackground(InvokeInstruction call) {
        return call.owner().name().equalsString("dev/torc/transport/LoopTask")
                || call.owner().name().equalsString("dev/torc/store/SharedUses$Peer");
    }

    private static String site(FieldInstruction field) {
        return field.owner().asInternalName().replace('/', '.') + "." + field.name();
    }

    private static void field(CodeBuilder code, FieldInstruction field) {
        Opcode opcode = field.opcode();
        boolean writes = opcode == Opcode.PUTFIELD || opcode == Opcode.PUTSTATIC;
        List<TypeKind> kinds = switch (opcode) {
            case GETFIELD -> List.of(REFERENCE);
            case PUTFIELD -> List.of(REFERENCE, TypeKind.from(field.typeSymbol()));
            default -> List.of();
        };
        int target = kinds.isEmpty() ? NONE : 0;
        Operands.use(code, kinds, it -> it.report(target, NONE, NONE, site(field), Probe.FIELD, writes));
    }

    private static void element(CodeBuilder code, List<TypeKind> kinds, boolean writes) {
        Operands.use(code, kinds, it -> it.report(0, 1, NONE, "", Probe.ELEMENTS, writes));
    }

    private static void monitor(CodeBuilder code) {
        Operands.use(code, List.of(REFERENCE), it -> it.report(0, NONE, NONE, "", Probe.OFFSET, true));
    }

    private static void background(CodeBuilder code, long begins) {
        code.aconst_null().loadConstant(begins).lconst_0().ldc("");
        report(code, Probe.BACKGROUND, false);
    }

    private void call(CodeBuilder code, InvokeInstruction call) {
        String owner = call.owner().asInternalName();
        String called = call.name().stringValue();
        List<TypeKind> kinds =
                call.typeSymbol().parameterList().stream().map(TypeKind::from).toList();
        boolean writes = called.matches("(put|set|getAnd|compareAnd|weakCompare|fill).*");
        boolean accesses = writes || called.startsWith("get");
        if (isBackground(call)) {
            background(code, 1);
        } else if (owner.equals("dev/torc/memory/Memory")) {
            Operands.use(code, kinds, it -> memory(it, called, writes));
        } else if (owner.equals("java/lang/System") && called.equals("arraycopy")) {
            Operands.use(code, kinds, it -> {
                it.report(0, 1, 4, "", Probe.ELEMENTS, false);
                it.report(2, 3, 4, "", Probe.ELEMENTS, true);
            });
        } else if (accesses && kinds.indexOf(REFERENCE) == 0) {
            if (owner.equals("jdk/internal/misc/Unsafe") && kinds.indexOf(LONG) == 1) {
                Operands.use(code, kinds, it -> it.report(0, 1, NONE, "", Probe.OFFSET, writes));
            } else if (owner.equals("java/lang/invoke/VarHandle")) {
                Operands.use(code, kinds, it -> it.reportHandle(writes));
            }
        }
    }

    private void memory(Operands it, String called, boolean writes) {
        int last = it.kinds.size() - 1;
        switch (called) {
            case "copy" -> {
                boolean fromArray = it.kinds.get(0) == REFERENCE;
                boolean toArray = it.kinds.get(1) == REFERENCE;
                range(it, 0, fromArray, last, false);
                range(it, fromArray ? 2 : 1, toArray, last, true);
            }
            case "equal" -> {
                range(it, 0, false, last, false);
                range(it, 1, false, last, false);
            }
            case "fill", "toArray", "toLatin1" -> range(it, 0, false, 1, writes);
            default -> range(it, 0, false, NONE, writes);
        }
    }

    private void range(Operands it, int first, boolean isArray, int length, boolean writes) {
        if (isArray) {
            it.report(first, first + 1, length, "", Probe.ELEMENTS, writes);
        } else {
            it.report(NONE, first, length, name, Probe.NATIVE, writes);
        }
    }

    private static void report(CodeBuilder code, int kind, boolean writes) {
        code.loadConstant(kind).loadConstant(writes ? 1 : 0).invokestatic(PROBE, "report", REPORT);
    }

    /** The operands of an instruction, while they are in local variables. They are named by their index. */
    private record Operands(CodeBuilder code, List<TypeKind> kinds, int[] slots) {
        /** Takes operands from the stack, lets them be reported, and puts them back. */
        static void use(CodeBuilder outer, List<TypeKind> kinds, Consumer<Operands> reports) {
            outer.block(code -> {
                Operands operands = new Operands(code, kinds, new int[kinds.size()]);
                for (int i = kinds.size() - 1; i >= 0; i--) {
                    operands.slots[i] = code.allocateLocal(kinds.get(i));
                    code.storeLocal(kinds.get(i), operands.slots[i]);
                }
                reports.accept(operands);
                for (int i = 0; i < kinds.size(); i++) {
                    code.loadLocal(kinds.get(i), operands.slots[i]);
                }
            });
        }

        void report(int target, int at, int length, String site, int kind, boolean writes) {
            if (target == NONE) {
                code.aconst_null();
            } else {
                code.aload(slots[target]);
            }
            loadLong(at, 0);
            loadLong(length, 1);
            code.ldc(site);
            ProbedMethod.report(code, kind, writes);
        }

        /** The handle is the call's receiver, so it is on top of the stack now. */
        void reportHandle(boolean writes) {
            int handle = code.allocateLocal(REFERENCE);
            code.dup().astore(handle).aload(slots[0]);
            loadLong(kinds.indexOf(INT) == 1 ? 1 : NONE, 0);
            code.lconst_1().aload(handle);
            ProbedMethod.report(code, Probe.HANDLE, writes);
        }

        private void loadLong(int operand, long otherwise) {
            if (operand == NONE) {
                code.loadConstant(otherwise);
            } else {
                code.loadLocal(kinds.get(operand), slots[operand]).conversion(kinds.get(operand), LONG);
            }
        }
    }
}
