import java.util.stream.Collectors;

/**
 * Prints the modules of a JRE, for jlink: those of the boot and platform class loaders. Run it with
 * {@code --add-modules ALL-SYSTEM}.
 */
class JreModules {
  public static void main(String[] arguments) {
    System.out.println(ModuleLayer.boot().modules().stream()
        .filter(module -> module.getClassLoader() != ClassLoader.getSystemClassLoader())
        .map(Module::getName)
        .sorted()
        .collect(Collectors.joining(",")));
  }
}
