package io.github.kafkak3s.compiler.version;

import java.util.List;

/** The committed jars of one program from an earlier release of the plugin. */
public record ReleasedProgram(ProgramVersion version, List<BundledProgram.Jar> jars) {
  /** The second jar of the backup program, in the releases before jars were chained. */
  public static final String PLACEMENT_JAR = "placement.jar";
}
