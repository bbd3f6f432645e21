package io.nodewright.cel;

import static dev.cel.common.CelFunctionDecl.newFunctionDeclaration;
import static dev.cel.common.CelOverloadDecl.newGlobalOverload;
import static dev.cel.common.CelOverloadDecl.newMemberOverload;
import static dev.cel.common.types.SimpleType.BOOL;
import static dev.cel.common.types.SimpleType.DYN;
import static dev.cel.common.types.SimpleType.INT;
import static dev.cel.common.types.SimpleType.STRING;
import static dev.cel.common.types.SimpleType.UINT;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelFunctionDecl;
import dev.cel.common.CelMutableAst;
import dev.cel.common.CelOverloadDecl;
import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr.ExprKind.Kind;
import dev.cel.common.ast.CelMutableExpr;
import dev.cel.common.ast.CelMutableExpr.CelMutableCall;
import dev.cel.common.ast.CelMutableExpr.CelMutableSelect;
import dev.cel.common.navigation.CelNavigableMutableExpr;
import dev.cel.common.types.CelType;
import dev.cel.common.types.ListType;
import dev.cel.common.types.MapType;
import dev.cel.common.types.OptionalType;
import dev.cel.common.types.TypeParamType;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Prepares an expression for CEL's type checker. At run time a Node's objects are maps, so
/// `node['status']` and `size(node.spec)` work, but the checker knows field types only for structs
/// and would reject both. The rewritten tree keeps the original's IDs.
final class TypeCheckRewriter {
  /// The stand-in for `==` and `!=`. It accepts any types, so that [TypeCheck] can judge them.
  static final String EQUALITY = "@equality";

  /// The stand-in for `in`. It accepts any types, so that [TypeCheck] can judge them.
  static final String MEMBERSHIP = "@membership";

  /// Wraps the list, map or object that a CEL macro iterates over.
  static final String RANGE = "@range";

  /// Wraps a default such as `{}` or `null`, so that it takes the type of the value it replaces.
  private static final String DEFAULT = "@default";

  private long lastId;

  private TypeCheckRewriter(long lastId) {
    this.lastId = lastId;
  }

  /// The functions that rewritten trees call. None has an implementation.
  static List<CelFunctionDecl> declarations(NodeCelTypes types) {
    CelType any = TypeParamType.create("T");
    CelType list = ListType.create(any);
    CelType map = MapType.create(TypeParamType.create("K"), any);
    List<CelFunctionDecl> all = new ArrayList<>();
    all.add(declare(EQUALITY, newGlobalOverload(EQUALITY, BOOL, DYN, DYN)));
    all.add(declare(MEMBERSHIP, newGlobalOverload(MEMBERSHIP, BOOL, DYN, DYN)));
    all.add(declare(DEFAULT, newGlobalOverload(DEFAULT, any, DYN)));
    all.add(declare(RANGE, newGlobalOverload("range_list", list, list)));
    all.add(declare(RANGE, newGlobalOverload("range_map", map, map)));
    all.add(declare("_[_]", newGlobalOverload("index_list_uint", any, list, UINT)));
    for (CelType object : types.types()) {
      String id = object.name();
      CelType optional = OptionalType.create(DYN);
      all.add(declare(RANGE, newGlobalOverload("range" + id, MapType.create(STRING, DYN), object)));
      all.add(declare("_[_]", newGlobalOverload("index" + id, DYN, object, STRING)));
      all.add(declare("_[?_]", newGlobalOverload("find" + id, optional, object, STRING)));
      all.add(declare("size", newGlobalOverload("size" + id, INT, object)));
      all.add(declare("size", newMemberOverload(id + "size", INT, object)));
    }
    return all;
  }

  static CelAbstractSyntaxTree of(CelAbstractSyntaxTree parsed) {
    CelMutableAst tree = CelMutableAst.fromCelAst(parsed);
    List<CelMutableExpr> all =
        CelNavigableMutableExpr.fromExpr(tree.expr())
            .allNodes()
            .map(CelNavigableMutableExpr::expr)
            .toList();
    TypeCheckRewriter rewriter =
        new TypeCheckRewriter(all.stream().mapToLong(CelMutableExpr::id).max().orElse(0));
    for (CelMutableExpr expr : all) {
      if (expr.getKind() == Kind.CALL) {
        rewriter.rewriteCall(expr);
      } else if (expr.getKind() == Kind.COMPREHENSION) {
        expr.comprehension().setIterRange(rewriter.wrap(RANGE, expr.comprehension().iterRange()));
      }
    }
    return tree.toParsedAst(true);
  }

  private static CelFunctionDecl declare(String name, CelOverloadDecl overload) {
    return newFunctionDeclaration(name, overload);
  }

  private void rewriteCall(CelMutableExpr expr) {
    CelMutableCall call = expr.call();
    List<CelMutableExpr> args = call.args();
    switch (call.function()) {
      case "_==_", "_!=_" -> call.setFunction(EQUALITY);
      case "@in" -> call.setFunction(MEMBERSHIP);
      case "_[_]" -> {
        if (isConstant(args.get(1), CelConstant.Kind.STRING_VALUE)) {
          expr.setSelect(
              CelMutableSelect.create(args.get(0), args.get(1).constant().stringValue()));
        }
      }
      case "_[?_]" -> {
        if (isConstant(args.get(1), CelConstant.Kind.STRING_VALUE)) {
          call.setFunction("_?._");
        }
      }
      case "_?_:_", "_+_" -> {
        int last = args.size() - 1;
        if (isObjectDefault(args.get(last - 1)) != isObjectDefault(args.get(last))) {
          int literal = isObjectDefault(args.get(last)) ? last : last - 1;
          call.setArg(literal, wrap(DEFAULT, args.get(literal)));
        }
      }
      case "orValue" -> {
        if (args.size() == 1 && isObjectDefault(args.getFirst())) {
          call.setArg(0, wrap(DEFAULT, args.getFirst()));
        }
      }
      case "int", "uint", "double", "string", "bool", "size", "timestamp", "dyn" ->
          Stream.concat(call.target().stream(), args.stream()).forEach(this::untypeBranches);
      default -> {}
    }
  }

  /// Lets the branches in `int(has(x) ? x : 0)` differ in type, since `int()` converts either.
  private void untypeBranches(CelMutableExpr expr) {
    if (expr.getKind() == Kind.CALL && expr.call().function().equals("_?_:_")) {
      for (int branch = 1; branch <= 2; branch++) {
        untypeBranches(expr.call().args().get(branch));
        expr.call().setArg(branch, wrap("dyn", expr.call().args().get(branch)));
      }
    }
  }

  private static boolean isObjectDefault(CelMutableExpr expr) {
    return expr.getKind() == Kind.MAP
        || isConstant(expr, CelConstant.Kind.NULL_VALUE)
        || (expr.getKind() == Kind.LIST
            && expr.list().elements().stream().anyMatch(item -> item.getKind() == Kind.MAP));
  }

  private static boolean isConstant(CelMutableExpr expr, CelConstant.Kind kind) {
    return expr.getKind() == Kind.CONSTANT && expr.constant().getKind() == kind;
  }

  private CelMutableExpr wrap(String function, CelMutableExpr argument) {
    return CelMutableExpr.ofCall(++lastId, CelMutableCall.create(function, argument));
  }
}
