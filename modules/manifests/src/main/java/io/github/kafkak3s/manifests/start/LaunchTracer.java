package io.github.kafkak3s.manifests.start;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.KafkaImage;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.ImageRef;
import io.github.kafkak3s.manifests.objects.PodIdentity;
import io.github.kafkak3s.manifests.objects.UnresolvedConstruct;
import io.github.kafkak3s.manifests.shell.Command;
import io.github.kafkak3s.manifests.shell.Invocation;
import io.github.kafkak3s.manifests.shell.LocatedText;
import io.github.kafkak3s.manifests.shell.OpaqueProgram;
import io.github.kafkak3s.manifests.shell.ScriptInput;
import io.github.kafkak3s.manifests.shell.ScriptRun;
import io.github.kafkak3s.manifests.shell.ShellFlags;
import io.github.kafkak3s.manifests.shell.ShellSimulator;
import io.github.kafkak3s.manifests.shell.ShellText;
import io.github.kafkak3s.manifests.start.EnvVariable.Source;
import io.github.kafkak3s.manifests.start.ProcessLaunch.FormatCall;
import io.github.kafkak3s.manifests.start.ProcessLaunch.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Traces a container's command through wrappers and scripts to its main process. */
final class LaunchTracer {
  private static final int MAX_DEPTH = 8;
  private static final String BASH_ENV = "BASH_ENV";
  private static final Set<String> SERVER_SCRIPTS =
      Set.of("kafka-server-start", "kafka-server-start.sh");
  private static final Set<String> STORAGE_SCRIPTS = Set.of("kafka-storage", "kafka-storage.sh");
  private static final Set<String> ENTRYPOINTS = Set.of(
      "/etc/confluent/docker/run",
      "/etc/kafka/docker/run",
      "/etc/kafka/docker/launch",
      "/opt/bitnami/scripts/kafka/run.sh",
      "/run.sh");

  /** The last step of Confluent's entrypoint, which only starts the server. */
  private static final String CONFLUENT_LAUNCH = "/etc/confluent/docker/launch";

  private static final String BITNAMI_ENTRYPOINT = "/opt/bitnami/scripts/kafka/entrypoint.sh";

  /** The commands and files that return a new random UUID each time a script uses them. */
  private static final List<String> RANDOM_UUID_SOURCES =
      List.of("uuidgen", "/proc/sys/kernel/random/uuid");

  /**
   * Strings that indicate a Kafka start: Kafka's start script, its main class and the images' run
   * scripts.
   */
  private static final List<String> KAFKA_START_MARKERS = List.of(
      "kafka-server-start",
      "kafka.Kafka",
      "/etc/confluent/docker/run",
      CONFLUENT_LAUNCH,
      "/etc/kafka/docker/run",
      "/etc/kafka/docker/launch",
      "/opt/bitnami/scripts/kafka/run.sh");

  /** Short-lived programs that start scripts commonly run before Kafka. */
  private static final Set<String> SHORT_LIVED_PROGRAMS = Set.of("""
      chgrp chmod chown cp kafka-storage kafka-storage.sh ln mkdir mv rm touch \
      """.split(" "));

  /** Programs that never write a properties file. */
  private static final Set<String> NON_CONFIGURING_PROGRAMS = Set.of("""
      chgrp chmod chown id kafka-storage kafka-storage.sh ls mkdir rm sleep \
      """.split(" "));

  private static final Set<String> READ_ONLY_VOLUMES = Set.of("configMap", "secret", "projected");

  private final ShellSimulator shell;
  private final PodIdentity pod;
  private final Container container;
  private final ContainerFiles containerFiles;
  private final Map<String, LocatedText> files;
  private final Map<String, LocatedText> written = new LinkedHashMap<>();
  private final List<FormatCall> formats = new ArrayList<>();
  private final List<LocatedText> scripts = new ArrayList<>();
  private final List<ScriptRun> runs = new ArrayList<>();
  private final List<UnresolvedConstruct> unresolved = new ArrayList<>();
  private boolean makesIds;
  private boolean writesNothing = true;
  private Environment environment;

  /** The value of {@code BASH_ENV} with which the last Bash script was started. */
  private String sourcedStartupFile = "";

  private LaunchTracer(
      ShellSimulator shell,
      PodIdentity pod,
      Container container,
      ContainerFiles containerFiles,
      Environment environment) {
    this.shell = shell;
    this.pod = pod;
    this.container = container;
    this.containerFiles = containerFiles;
    this.files = new LinkedHashMap<>(containerFiles.contentsByPath());
    this.environment = environment;
  }

  /** Traces a container's command, or the image's entrypoint if the container has no command. */
  static ProcessLaunch traceContainer(
      ShellSimulator shell,
      PodIdentity pod,
      Container container,
      ContainerFiles files,
      Map<String, LocatedText> imageFiles,
      Environment environment) {
    LaunchTracer reader = new LaunchTracer(shell, pod, container, files, environment);
    imageFiles.forEach(reader.files::putIfAbsent);
    List<LocatedWord> words = new ArrayList<>();
    // Index the YAML scalars by their text, so that the lines of an inline script can be mapped
    // back to source locations.
    Map<String, YamlScalar> scalars = new HashMap<>();
    for (YamlScalar word : container.commandLine()) {
      words.add(new LocatedWord(
          Placeholders.expandLikeKubelet(word.textAt(), environment::get), word.location()));
      scalars.putIfAbsent(word.text(), word);
    }
    if (words.isEmpty()) {
      LocatedWord image = new LocatedWord(ShellText.of(""), container.node().locationOf("image"));
      return reader.buildLaunch(Kind.ENTRYPOINT, image, List.of());
    }
    return reader.traceCommand(words, scalars, 0);
  }

  private ProcessLaunch buildLaunch(Kind kind, LocatedWord program, List<LocatedWord> arguments) {
    if (kind == Kind.ENTRYPOINT || kind == Kind.SERVER) {
      runBashStartupFile();
    }
    if (kind == Kind.ENTRYPOINT) {
      evaluateCommandVariables();
    }
    if (kind == Kind.OTHER || kind == Kind.UNKNOWN) {
      markSharedFilesUnknown(
          Stream.concat(Stream.of(program), arguments.stream()).map(LocatedWord::text),
          program.location());
    }
    runs.stream()
        .flatMap(run -> run.commands().stream())
        .filter(command -> !ENTRYPOINTS.contains(command.words().get(0).text().raw()))
        .forEach(command -> markSharedFilesUnknown(
            command.words().stream().map(Command.Word::text), command.location()));
    return new ProcessLaunch(
        kind,
        program,
        List.copyOf(arguments),
        environment,
        files,
        List.copyOf(containerFiles.configs().values()),
        written,
        List.copyOf(formats),
        makesIds,
        List.copyOf(scripts),
        List.copyOf(runs),
        List.copyOf(unresolved));
  }

  /**
   * Runs the file in {@code BASH_ENV}, unless a start script has run it already. The entrypoints
   * and Kafka's start script are Bash scripts.
   */
  private void runBashStartupFile() {
    Optional<EnvVariable> file = environment.get(BASH_ENV);
    if (file.isEmpty() || file.get().text().raw().equals(sourcedStartupFile)) {
      return;
    }
    LocatedText empty = LocatedText.at(file.get().location(), "");
    ScriptRun run = shell.run(empty, ShellFlags.BASH, List.of(), buildScriptInput());
    for (ScriptRun.Issue gap : run.unresolved()) {
      unresolved.add(new UnresolvedConstruct(gap.location(), gap.description()));
    }
    files.putAll(run.writtenFiles());
    written.putAll(run.writtenFiles());
    LocatedText source = file.get().value().map(files::get).orElse(empty);
    environment = environment.withVariables(findChangedVariables(run.environment(), source));
    if (run.mayHaveUnknownVariables()) {
      environment = environment.asIncomplete();
    }
  }

  /** Forgets the content of the files from earlier containers that a command may change. */
  private void markSharedFilesUnknown(Stream<ShellText> words, SourceLocation location) {
    OpaqueProgram program = new OpaqueProgram(
        words.map(ShellText::raw).toList(),
        path -> Optional.ofNullable(files.get(path)).map(file -> file.text().raw()));
    for (String path : containerFiles.contentsByPath().keySet()) {
      if (program.mayChange(path) && isWritable(path)) {
        LocatedText unknown = LocatedText.of(ShellText.unknown(), line -> location);
        files.put(path, unknown);
        written.put(path, unknown);
      }
    }
  }

  private boolean isWritable(String path) {
    return container
        .mountOf(path)
        .filter(mount -> !mount.readOnly())
        .filter(
            mount -> !READ_ONLY_VOLUMES.contains(pod.workload().volumeSourceType(mount.volume())))
        .isPresent();
  }

  /**
   * Evaluates variables such as {@code KAFKA_NODE_ID_COMMAND}, which the entrypoint runs to set
   * other variables.
   */
  private void evaluateCommandVariables() {
    Map<String, EnvVariable> set = new LinkedHashMap<>();
    KafkaImage image = BrokerDetector.imageFamily(container, environment);
    for (EnvVariable command : environment.all()) {
      Optional<String> name = image.outputVariableOfCommand(command.name());
      if (name.isPresent() && !command.value().orElse("?").isBlank()) {
        ShellText script = ShellText.of("export " + name.get() + "=$(")
            .plus(command.text())
            .plus(ShellText.of("\n)"));
        SourceLocation location = command.valueLocation();
        ScriptRun run = shell.run(
            LocatedText.of(script, line -> location),
            ShellFlags.NONE,
            List.of(),
            buildScriptInput());
        ShellText output = run.environment().getOrDefault(name.get(), ShellText.unknown());
        set.put(
            name.get(),
            new EnvVariable(
                name.get(), output, output, command.location(), location, Source.SCRIPT));
      }
    }
    environment = environment.withVariables(set);
  }

  private ProcessLaunch unresolvedLaunch(LocatedWord program, String description) {
    unresolved.add(new UnresolvedConstruct(program.location(), description));
    return buildLaunch(Kind.UNKNOWN, program, List.of());
  }

  private ProcessLaunch traceCommand(
      List<LocatedWord> line, Map<String, YamlScalar> scalars, int depth) {
    if (depth > MAX_DEPTH) {
      return unresolvedLaunch(line.get(0), "a command that is nested this deeply");
    }
    Invocation invocation =
        Invocation.parse(line.stream().map(word -> word.text().raw()).toList());
    applyEnvChanges(invocation, line);
    LocatedWord first = line.get(invocation.programIndex());
    List<LocatedWord> rest = line.subList(invocation.programIndex() + 1, line.size());
    String name = first.program();
    if (name.isEmpty()) {
      return unresolvedLaunch(first, "a command whose program is known only at run time");
    }
    if (STORAGE_SCRIPTS.contains(name)) {
      recordStorageCall(first, rest, List.of(), Set.of());
      return buildLaunch(Kind.OTHER, first, rest);
    }
    if (SERVER_SCRIPTS.contains(name)) {
      return traceServer(first, rest);
    }
    if (name.equals("kafka.Kafka")) {
      return traceNativeServer(first, rest);
    }
    if (name.startsWith("kafka-run-class") || name.equals("java")) {
      return traceJavaCommand(first, rest);
    }
    String path = first.valueIfKnown().orElse("");
    if (path.equals(BITNAMI_ENTRYPOINT)
        || path.equals("/entrypoint.sh") && !files.containsKey(path)) {
      return rest.isEmpty() || !files.containsKey(rest.get(0).displayName())
          ? buildLaunch(Kind.ENTRYPOINT, first, rest)
          : traceCommand(rest, scalars, depth + 1);
    }
    if (path.equals(CONFLUENT_LAUNCH) && !files.containsKey(path)) {
      String file = KafkaImage.CONFLUENT.generatedPropertiesFile().orElseThrow();
      return traceServer(first, List.of(new LocatedWord(ShellText.of(file), first.location())));
    }
    if (ENTRYPOINTS.contains(path) && !files.containsKey(path)) {
      return buildLaunch(Kind.ENTRYPOINT, first, rest);
    }
    if (invocation.shellFlags().isPresent()) {
      return traceShell(invocation, line, scalars, depth);
    }
    LocatedText script = files.get(path);
    if (script != null) {
      String text = script.text().renderWithPlaceholder("");
      return traceScript(script, ShellFlags.parseShebang(text), first, rest, depth);
    }
    return containerFiles.isUnderUnknownMount(path)
        ? unresolvedLaunch(first, "the script " + path + ", which is not in the manifests")
        : buildLaunch(Kind.OTHER, first, rest);
  }

  /**
   * Handles a direct start of the server. If the script has let the image generate the properties
   * file from the environment, the start is equivalent to the image's entrypoint.
   */
  private ProcessLaunch traceServer(LocatedWord first, List<LocatedWord> arguments) {
    KafkaImage image = container.image().kafkaImageFamily();
    Optional<String> file =
        arguments.size() == 1 ? arguments.get(0).valueIfKnown() : Optional.empty();
    boolean isGenerated = file.isPresent()
        && file.equals(image.generatedPropertiesFile())
        && !written.containsKey(file.get())
        && scripts.stream()
            .anyMatch(script -> mentionsOutsideComments(script.text(), image.configuringSteps()));
    return isGenerated
        ? buildLaunch(Kind.ENTRYPOINT, first, List.of())
        : buildLaunch(Kind.SERVER, first, arguments);
  }

  /** Handles {@code kafka.Kafka start --config file}, which starts the native Kafka image. */
  private ProcessLaunch traceNativeServer(LocatedWord first, List<LocatedWord> rest) {
    boolean isServer = !rest.isEmpty() && rest.get(0).displayName().equals("start");
    for (int i = 0; isServer && i < rest.size(); i++) {
      if (rest.get(i).displayName().equals("--config")) {
        return buildLaunch(Kind.SERVER, first, rest.subList(i + 1, rest.size()));
      }
    }
    return buildLaunch(Kind.OTHER, first, rest);
  }

  private ProcessLaunch traceJavaCommand(LocatedWord first, List<LocatedWord> rest) {
    for (int i = 0; i < rest.size(); i++) {
      String word = rest.get(i).displayName();
      if (word.equals("kafka.Kafka")) {
        return buildLaunch(Kind.SERVER, first, rest.subList(i + 1, rest.size()));
      }
      if (word.equals("kafka.docker.KafkaDockerWrapper")) {
        return buildLaunch(Kind.ENTRYPOINT, first, rest);
      }
    }
    return buildLaunch(Kind.OTHER, first, rest);
  }

  /** Applies the variable changes of {@code env}. */
  private void applyEnvChanges(Invocation invocation, List<LocatedWord> line) {
    Set<String> left = new HashSet<>();
    for (EnvVariable variable : environment.all()) {
      if (!invocation.removesVariable(variable.name())) {
        left.add(variable.name());
      }
    }
    Map<String, EnvVariable> more = new LinkedHashMap<>();
    for (int at : invocation.assignmentIndexes()) {
      LocatedWord word = line.get(at);
      String name = word.displayName().split("=", 2)[0];
      ShellText written = ShellText.ofRaw(word.text().raw().split("=", 2)[1]);
      ShellText value = word.valueIfKnown().isPresent() ? written : ShellText.unknown();
      more.put(
          name,
          new EnvVariable(name, value, written, word.location(), word.location(), Source.SCRIPT));
    }
    environment = environment.retainOnly(left, invocation.unsetVariables()).withVariables(more);
  }

  private ProcessLaunch traceShell(
      Invocation invocation, List<LocatedWord> line, Map<String, YamlScalar> scalars, int depth) {
    int at = invocation.scriptIndex();
    if (at >= line.size()) {
      return unresolvedLaunch(
          line.get(invocation.programIndex()), "a shell that is given no script");
    }
    ShellFlags flags = invocation.shellFlags().orElseThrow();
    LocatedWord word = line.get(at);
    List<LocatedWord> arguments = line.subList(at + 1, line.size());
    if (flags.hasInlineScriptFlag()) {
      // With "sh -c", the first argument after the script becomes $0, so it is not a positional
      // parameter.
      List<LocatedWord> positional =
          arguments.isEmpty() ? arguments : arguments.subList(1, arguments.size());
      YamlScalar scalar = word.valueIfKnown().map(scalars::get).orElse(null);
      LocatedText script = LocatedText.of(
          word.text(), scalar == null ? number -> word.location() : scalar::locationOfLine);
      return isTransparentWrapper(script, flags, positional.size())
          ? traceCommand(positional, scalars, depth + 1)
          : traceScript(script, flags, word, positional, depth);
    }
    LocatedText script = word.valueIfKnown().map(files::get).orElse(null);
    return script == null
        ? unresolvedLaunch(word, "the script " + word.text() + ", which is not in the manifests")
        : traceScript(script, flags, word, arguments, depth);
  }

  /**
   * Returns whether a script either fails or runs its arguments, and changes nothing for them. Such
   * a script is skipped like {@code tini}, so that findings point to the arguments themselves.
   */
  private boolean isTransparentWrapper(LocatedText script, ShellFlags flags, int argumentCount) {
    if (argumentCount == 0) {
      return false;
    }
    // Partly unknown stand-ins keep the simulator from following the wrapped command.
    List<ShellText> arguments = IntStream.range(0, argumentCount)
        .mapToObj(index -> ShellText.unknown().plus(ShellText.of("/" + index)))
        .toList();
    ScriptRun run = shell.run(script, flags, arguments, buildScriptInput());
    return !run.mayChangeOtherFiles()
        && !run.mayHaveUnknownVariables()
        && run.commands().size() == 1
        && run.mainProcess()
            .filter(start -> texts(locatedWordsOf(start.command())).equals(arguments)
                && start.files().isEmpty()
                && start.unsetVariables().isEmpty()
                && findChangedVariables(start.environment(), script).isEmpty())
            .isPresent();
  }

  private ProcessLaunch traceScript(
      LocatedText script,
      ShellFlags flags,
      LocatedWord program,
      List<LocatedWord> arguments,
      int depth) {
    scripts.add(script);
    for (String source : RANDOM_UUID_SOURCES) {
      makesIds |= script.text().renderWithPlaceholder("").contains(source);
    }
    if (flags.isBash()) {
      // If the file does not exist yet, the script may create it for the next shell.
      sourcedStartupFile =
          environment.knownValue(BASH_ENV).filter(files::containsKey).orElse("");
    }
    ScriptRun run = shell.run(script, flags, texts(arguments), buildScriptInput());
    for (ScriptRun.Issue gap : run.unresolved()) {
      unresolved.add(new UnresolvedConstruct(gap.location(), gap.description()));
    }
    Optional<ScriptRun.MainProcess> start = run.mainProcess();
    SortedMap<String, LocatedText> made =
        start.isPresent() ? start.get().files() : run.writtenFiles();
    writesNothing &= run.isFullyAnalyzed();
    for (Command command : run.commands()) {
      recordIfStorageCommand(command, made.keySet());
      writesNothing &= NON_CONFIGURING_PROGRAMS.contains(command.name());
    }
    files.putAll(made);
    written.putAll(made);
    // The main process does not inherit variables that the script has unset.
    if (start.isPresent()) {
      environment =
          environment.retainOnly(start.get().environment().keySet(), start.get().unsetVariables());
    }
    environment = environment.withVariables(findChangedVariables(
        start.isPresent() ? start.get().environment() : run.environment(), script));
    if (run.mayHaveUnknownVariables() || run.outcome() == ScriptRun.ScriptOutcome.UNKNOWN) {
      environment = environment.asIncomplete();
    }
    runs.add(run);
    if (run.mainProcesses().isEmpty()) {
      boolean isFollowed =
          run.isFullyAnalyzed() && run.outcome() != ScriptRun.ScriptOutcome.UNKNOWN;
      return buildLaunch(
          isFollowed && !exitsBeforeStartingKafka(script, run) ? Kind.OTHER : Kind.UNKNOWN,
          program,
          List.of());
    }
    List<LocatedWord> last = List.of();
    Set<List<ShellText>> distinct = new HashSet<>();
    for (ScriptRun.MainProcess each : run.mainProcesses()) {
      last = locatedWordsOf(each.command());
      distinct.add(texts(last));
    }
    return distinct.size() == 1
        ? traceCommand(last, Map.of(), depth + 1)
        : unresolvedLaunch(last.get(0), "the start of Kafka, which depends on a condition");
  }

  private ScriptInput buildScriptInput() {
    Map<String, ShellText> variables = new HashMap<>();
    emptyImageVariables().forEach(name -> variables.put(name, ShellText.of("")));
    for (EnvVariable variable : environment.all()) {
      variables.put(variable.name(), variable.text());
    }
    boolean isComplete = environment.isComplete();
    KafkaImage image = container.image().kafkaImageFamily();
    return new ScriptInput(
        ShellText.of(pod.hostName()),
        fullHostName(),
        variables,
        name -> !isComplete || image.maySetVariable(name),
        files,
        this::isAbsentFromEmptyDir);
  }

  /** Returns the variables that still have the empty value with which the image exports them. */
  private List<String> emptyImageVariables() {
    ImageRef image = container.image();
    return image.kafkaImageFamily().emptyExportedVariables(image.tag().orElse("latest")).stream()
        .filter(name -> environment.isDefinitelyUnset(name) && !environment.isUnsetByScript(name))
        .toList();
  }

  /**
   * Returns whether a file is definitely absent because it is in an emptyDir that no container has
   * written to. This can be determined only for init containers, because regular containers run
   * concurrently.
   */
  private boolean isAbsentFromEmptyDir(String path) {
    Optional<Container.Mount> mount = container.mountOf(path);
    return mount.isPresent()
        && pod.workload().initContainers().contains(container)
        && pod.workload()
            .volume(mount.get().volume())
            .filter(volume -> volume.at("emptyDir") != null)
            .isPresent()
        && !containerFiles.isUnderUnknownMount(path);
  }

  /**
   * Returns whether a script contains a command to start Kafka but definitely exits before reaching
   * it.
   */
  private static boolean exitsBeforeStartingKafka(LocatedText script, ScriptRun run) {
    if (!containsKafkaStartOutsideComments(script.text())) {
      return false;
    }
    boolean isBrief = run.outcome() == ScriptRun.ScriptOutcome.DONE;
    for (Command command : run.commands()) {
      isBrief &= SHORT_LIVED_PROGRAMS.contains(command.name());
    }
    return isBrief || run.outcome() == ScriptRun.ScriptOutcome.FAILS;
  }

  /** Returns whether a word or script mentions a command that starts Kafka, outside comments. */
  static boolean containsKafkaStartOutsideComments(ShellText script) {
    return mentionsOutsideComments(script, KAFKA_START_MARKERS);
  }

  private static boolean mentionsOutsideComments(ShellText script, List<String> markers) {
    return containsAny(script.raw(), markers)
        && script.lines().stream()
            .map(ShellText::raw)
            .anyMatch(line -> !line.strip().startsWith("#") && containsAny(line, markers));
  }

  private static boolean containsAny(String text, List<String> markers) {
    for (String marker : markers) {
      if (text.contains(marker)) {
        return true;
      }
    }
    return false;
  }

  private static List<ShellText> texts(List<LocatedWord> words) {
    List<ShellText> texts = new ArrayList<>();
    for (LocatedWord word : words) {
      texts.add(word.text());
    }
    return List.copyOf(texts);
  }

  private static List<LocatedWord> locatedWordsOf(Command command) {
    List<LocatedWord> words = new ArrayList<>();
    for (Command.Word word : command.words()) {
      words.add(new LocatedWord(word.text(), command.location()));
    }
    return List.copyOf(words);
  }

  private ShellText fullHostName() {
    String service = pod.workload().object().node().textAt("spec", "serviceName");
    return pod.hostName().isPresent() && !service.isEmpty()
        ? ShellText.of(pod.hostName().get() + "." + service + ".")
            .plus(pod.namespace().isEmpty() ? ShellText.unknown() : ShellText.of(pod.namespace()))
            .plus(ShellText.of(".svc.cluster.local"))
        : ShellText.unknown();
  }

  private void recordIfStorageCommand(Command command, Set<String> writtenPaths) {
    if (STORAGE_SCRIPTS.contains(command.name())) {
      List<LocatedWord> words = locatedWordsOf(command);
      List<String> unwritten = command.unknownPaths().stream()
          .filter(path -> writtenPaths.contains(path) && container.mountOf(path).isEmpty())
          .toList();
      recordStorageCall(words.get(0), words.subList(1, words.size()), unwritten, writtenPaths);
    }
  }

  /** Returns whether a file is definitely not provided by the image, a mount or a script. */
  private boolean isFileDefinitelyMissing(String path) {
    Optional<Container.Mount> mount = container.mountOf(path);
    boolean mayBeThere = mount.isPresent()
        ? containerFiles.isUnderUnknownMount(path)
            || !pod.workload().isReadOnly(mount.get()) && !isAbsentFromEmptyDir(path)
            || mount.get().path().equals(path)
        : container.image().kafkaImageFamily().mayContainFile(path) || path.startsWith("/var/");
    return path.startsWith("/") && !files.containsKey(path) && !mayBeThere && writesNothing;
  }

  private void recordStorageCall(
      LocatedWord program,
      List<LocatedWord> words,
      List<String> filesWrittenLater,
      Set<String> writtenPaths) {
    if (words.isEmpty()) {
      return;
    }
    String verb = words.get(0).displayName();
    if (verb.equals("format")) {
      FormatCall call = new FormatCall(
          program,
          List.copyOf(words.subList(1, words.size())),
          List.copyOf(filesWrittenLater),
          container,
          Optional.empty());
      Optional<String> missing = call.configPath()
          .filter(path -> !writtenPaths.contains(path))
          .filter(this::isFileDefinitelyMissing);
      formats.add(new FormatCall(
          call.program(), call.arguments(), call.filesWrittenLater(), container, missing));
    } else if (verb.equals("random-uuid")) {
      makesIds = true;
    }
  }

  /**
   * Returns the variables that a script has changed. The source location of each variable is the
   * script line that assigns it.
   */
  private Map<String, EnvVariable> findChangedVariables(
      Map<String, ShellText> exported, LocatedText script) {
    Map<String, EnvVariable> changed = new LinkedHashMap<>();
    for (Map.Entry<String, ShellText> each : exported.entrySet()) {
      String name = each.getKey();
      ShellText text = each.getValue();
      Optional<EnvVariable> before = environment.get(name);
      boolean isSame = before.isPresent()
          ? before.get().text().equals(text)
          : text.raw().isEmpty() && emptyImageVariables().contains(name);
      if (!isSame && !name.equals("HOSTNAME")) {
        SourceLocation location = script.locationOfLine(
            lineOfLastAssignment(script.text().renderWithPlaceholder(""), name + "="));
        changed.put(name, new EnvVariable(name, text, text, location, location, Source.SCRIPT));
      }
    }
    return changed;
  }

  private static int lineOfLastAssignment(String script, String assignment) {
    String before = script.substring(0, Math.max(0, script.lastIndexOf(assignment)));
    return 1 + (int) before.chars().filter(c -> c == '\n').count();
  }
}
