package io.nodewright.cel;

import dev.cel.bundle.CelBuilder;
import dev.cel.common.CelFunctionDecl;
import dev.cel.common.CelOverloadDecl;
import dev.cel.common.types.CelType;
import dev.cel.common.types.SimpleType;
import dev.cel.runtime.CelFunctionBinding;
import dev.cel.runtime.CelFunctionOverload;
import dev.cel.runtime.CelFunctionOverload.Binary;
import dev.cel.runtime.CelFunctionOverload.Unary;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Collects CEL functions from several libraries before registering them. CEL needs all overloads
/// of a name at once, and the quantity and semver libraries share function names.
final class FunctionRegistry {
  static final Type<String> STRING = new Type<>(SimpleType.STRING, String.class);
  static final Type<Long> INT = new Type<>(SimpleType.INT, Long.class);
  static final Type<Boolean> BOOL = new Type<>(SimpleType.BOOL, Boolean.class);

  /// A CEL type and the class of its values.
  record Type<T>(CelType cel, Class<T> java) {}

  private final Map<String, List<CelOverloadDecl>> declarations = new TreeMap<>();
  private final Map<String, List<CelFunctionBinding>> bindings = new TreeMap<>();

  <A> void global(String name, Type<A> a, CelType result, Unary<A> body) {
    declare(name, CelOverloadDecl.newGlobalOverload(nextId(name), result, a.cel()));
    bind(name, CelFunctionBinding.from(nextBindingId(name), a.java(), body));
  }

  <A, B> void global(String name, Type<A> a, Type<B> b, CelType result, Binary<A, B> body) {
    declare(name, CelOverloadDecl.newGlobalOverload(nextId(name), result, a.cel(), b.cel()));
    bind(name, CelFunctionBinding.from(nextBindingId(name), a.java(), b.java(), body));
  }

  <A> void member(String name, Type<A> a, CelType result, Unary<A> body) {
    declareMember(name, result, a.cel());
    bind(name, CelFunctionBinding.from(nextBindingId(name), a.java(), body));
  }

  <A, B> void member(String name, Type<A> a, Type<B> b, CelType result, Binary<A, B> body) {
    declareMember(name, result, a.cel(), b.cel());
    bind(name, CelFunctionBinding.from(nextBindingId(name), a.java(), b.java(), body));
  }

  /// Declares a signature whose implementation is bound separately.
  void declareMember(String name, CelType result, CelType... parameters) {
    declare(name, CelOverloadDecl.newMemberOverload(nextId(name), result, parameters));
  }

  /// Binds an implementation, which is chosen by the classes of its arguments.
  void bind(String name, List<Class<?>> parameters, CelFunctionOverload body) {
    bind(name, CelFunctionBinding.from(nextBindingId(name), parameters, body));
  }

  /// Defines `isLessThan`, `isGreaterThan` and `compareTo` for an ordered type.
  <T extends Comparable<T>> void comparisons(Type<T> type) {
    member("isLessThan", type, type, SimpleType.BOOL, (a, b) -> a.compareTo(b) < 0);
    member("isGreaterThan", type, type, SimpleType.BOOL, (a, b) -> a.compareTo(b) > 0);
    member("compareTo", type, type, SimpleType.INT, (a, b) -> (long) Long.signum(a.compareTo(b)));
  }

  void addTo(CelBuilder cel) {
    declarations.forEach(
        (name, overloads) ->
            cel.addFunctionDeclarations(CelFunctionDecl.newFunctionDeclaration(name, overloads)));
    bindings.forEach(
        (name, overloads) ->
            cel.addFunctionBindings(CelFunctionBinding.fromOverloads(name, overloads)));
  }

  private void declare(String name, CelOverloadDecl overload) {
    declarations.computeIfAbsent(name, _ -> new ArrayList<>()).add(overload);
  }

  private void bind(String name, CelFunctionBinding binding) {
    bindings.computeIfAbsent(name, _ -> new ArrayList<>()).add(binding);
  }

  private String nextId(String name) {
    return name + "_" + declarations.getOrDefault(name, List.of()).size();
  }

  private String nextBindingId(String name) {
    return name + "_" + bindings.getOrDefault(name, List.of()).size();
  }
}
