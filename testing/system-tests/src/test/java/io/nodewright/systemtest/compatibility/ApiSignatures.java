package io.nodewright.systemtest.compatibility;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.reflect.AccessFlag;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/// Writes a jar of public classes without method bodies, which is all that japicmp needs.
final class ApiSignatures {
  private static final ClassFile CLASS_FILES =
      ClassFile.of(ClassFile.ConstantPoolSharingOption.NEW_POOL);
  private static final ClassTransform STRIP =
      ClassTransform.dropping(
              element ->
                  element instanceof MethodModel method && method.flags().has(AccessFlag.PRIVATE))
          .andThen(
              ClassTransform.transformingMethods(
                  MethodTransform.dropping(CodeModel.class::isInstance)));

  private ApiSignatures() {}

  /// @param modules jars or class directories
  static Path write(List<Path> modules, Path jar) throws IOException {
    Files.createDirectories(jar.getParent());
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
      for (Path module : modules) {
        if (Files.isDirectory(module)) {
          add(module, out);
        } else {
          try (FileSystem archive = FileSystems.newFileSystem(module)) {
            add(archive.getPath("/"), out);
          }
        }
      }
    }
    return jar;
  }

  private static void add(Path classes, ZipOutputStream out) throws IOException {
    try (Stream<Path> files = Files.walk(classes)) {
      for (Path file : files.filter(each -> each.toString().endsWith(".class")).sorted().toList()) {
        ClassModel model = CLASS_FILES.parse(file);
        if (model.flags().has(AccessFlag.PUBLIC)) {
          ZipEntry entry = new ZipEntry(classes.relativize(file).toString());
          entry.setTime(0);
          out.putNextEntry(entry);
          out.write(CLASS_FILES.transformClass(model, STRIP));
        }
      }
    }
  }
}
