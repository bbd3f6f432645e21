package io.nodewright.cel;

import dev.cel.bundle.Cel;
import dev.cel.bundle.CelBuilder;
import dev.cel.bundle.CelFactory;
import dev.cel.common.CelOptions;
import dev.cel.common.types.SimpleType;
import dev.cel.extensions.CelExtensions;
import dev.cel.extensions.CelStringExtensions;
import dev.cel.parser.CelStandardMacro;
import java.util.EnumSet;

/// The CEL environment for `node` health checks: its variable, types, functions and limits.
final class NodeCelEnvironment {
  static final int MAX_REGEX_PROGRAM = 1_000;
  static final NodeCelTypes TYPES = new NodeCelTypes();
  static final Cel CEL = build();

  private NodeCelEnvironment() {}

  private static Cel build() {
    // Omit reverse() for strings. Kubernetes has it only for lists, and CEL cannot bind the same
    // function name twice.
    CelStringExtensions strings =
        CelExtensions.strings(
            EnumSet.complementOf(EnumSet.of(CelStringExtensions.Function.REVERSE)));
    CelBuilder cel =
        CelFactory.plannerCelBuilder()
            .setOptions(
                CelOptions.current()
                    .comprehensionMaxIterations(10_000)
                    .maxRegexProgramSize(MAX_REGEX_PROGRAM)
                    .maxParseRecursionDepth(32)
                    .enableHeterogeneousNumericComparisons(true)
                    .build())
            .setStandardMacros(CelStandardMacro.STANDARD_MACROS)
            .addCompilerLibraries(
                strings,
                CelExtensions.optional(),
                CelExtensions.lists(),
                CelExtensions.sets(),
                CelExtensions.comprehensions())
            .addRuntimeLibraries(
                strings,
                CelExtensions.optional(),
                CelExtensions.lists(),
                CelExtensions.sets(),
                CelExtensions.comprehensions())
            .setTypeProvider(TYPES)
            .addVar("node", TYPES.node())
            .addFunctionDeclarations(TypeCheckRewriter.declarations(TYPES))
            .setResultType(SimpleType.BOOL);
    FunctionRegistry functions = new FunctionRegistry();
    QuantityFunctions.define(functions);
    SemverFunctions.define(functions);
    RegexFunctions.define(functions);
    ListFunctions.define(functions);
    functions.addTo(cel);
    ListFunctions.addSearchesTo(cel);
    return cel.build();
  }
}
