package io.github.kafkak3s.core.yaml;

import static io.github.kafkak3s.core.diagnostics.InputRules.SYNTAX;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Rule;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.Texts;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.DocumentStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.MappingStartEvent;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;

/**
 * Parses YAML into nodes with source locations. It uses SnakeYAML's event API, because the composer
 * neither rejects duplicate keys nor limits alias expansion. Errors are reported as KK0001 findings
 * and never thrown.
 */
public final class YamlReader {
  private static final String TAG_PREFIX = "tag:yaml.org,2002:";

  /** Plain descriptions of SnakeYAML's most common errors, by a part of its message. */
  private static final List<Map.Entry<String, String>> PLAIN_PROBLEMS = List.of(
      Map.entry("expected ',' or", "a comma or a closing bracket is missing before this position"),
      Map.entry("(TAB)", "YAML does not allow a tab as indentation"),
      Map.entry("but found '<block mapping start>'", "this line is indented incorrectly"),
      Map.entry("but found '<scalar>'", "there is unexpected text after the end of a value"),
      Map.entry("found unexpected end of stream", "the file ends inside a quoted string"),
      Map.entry("but found '<stream end>'", "the file ends where a value is expected"));

  private static final String MERGE_KEY = "<<";
  private static final Set<String> COLLECTION_TAGS =
      Set.of("!", TAG_PREFIX + "map", TAG_PREFIX + "seq");
  private static final Set<String> PLAIN_TAGS =
      Set.of(TAG_PREFIX + "int", TAG_PREFIX + "float", TAG_PREFIX + "bool", TAG_PREFIX + "null");
  private static final Set<String> TEXT_TAGS = Set.of("!", TAG_PREFIX + "str");

  private final String file;
  private final YamlLimits limits;
  private final Findings findings;
  private final Optional<Rule> duplicateKey;
  private final ParserImpl parser;
  private final TextLines lines;
  private final Map<String, Anchored> anchors = new HashMap<>();
  private final Set<String> openAnchors = new HashSet<>();
  private int depth;
  private int deepest;
  private long nodes;
  private Mark reached;

  /** An anchored node, with its total number of values and its nesting depth. */
  private record Anchored(YamlNode node, long size, int height) {}

  private YamlReader(
      String file,
      String text,
      int[] codePoints,
      YamlLimits limits,
      Findings findings,
      Optional<Rule> duplicateKey) {
    this.file = file;
    this.limits = limits;
    this.findings = findings;
    this.duplicateKey = duplicateKey;
    LoaderOptions options = new LoaderOptions();
    options.setCodePointLimit(Integer.MAX_VALUE);
    this.parser = new ParserImpl(new WholeTextReader(codePoints, text.indexOf('\t') >= 0), options);
    this.lines = new TextLines(text);
  }

  /**
   * Parses a single document. Reports an error and returns empty unless the text has exactly one
   * valid document.
   */
  public static Optional<YamlNode> readSingleDocument(
      String file, String text, YamlLimits limits, Findings findings) {
    int before = findings.errorCount();
    List<YamlNode> documents = readAll(file, text, limits, findings);
    if (findings.errorCount() > before) {
      return Optional.empty();
    }
    return requireSingleDocument(file, documents, findings);
  }

  /** Returns the only document in the list, or reports an error and returns empty. */
  public static Optional<YamlNode> requireSingleDocument(
      String file, List<YamlNode> documents, Findings findings) {
    if (documents.isEmpty()) {
      findings.add(SYNTAX, SourceLocation.ofFile(file), "the file is empty", "");
      return Optional.empty();
    }
    if (documents.size() > 1) {
      findings.add(
          SYNTAX,
          documents.get(1).location(),
          "a second document starts here, but this file must hold exactly one",
          "keep one document here, and move the others to separate files");
      return Optional.empty();
    }
    return Optional.of(documents.get(0));
  }

  /** Parses all documents up to the first error, skipping empty documents. */
  public static List<YamlNode> readAll(
      String file, String text, YamlLimits limits, Findings findings) {
    return readAll(file, text, limits, findings, Optional.empty());
  }

  /**
   * Parses all documents, continuing after duplicate keys. The last value wins, as in Kubernetes
   * clients.
   *
   * @param duplicateKey the rule under which duplicate keys are reported
   */
  public static List<YamlNode> readAll(
      String file, String text, YamlLimits limits, Findings findings, Rule duplicateKey) {
    return readAll(file, text, limits, findings, Optional.of(duplicateKey));
  }

  private static List<YamlNode> readAll(
      String file, String text, YamlLimits limits, Findings findings, Optional<Rule> duplicateKey) {
    List<YamlNode> documents = new ArrayList<>();
    int[] codePoints = codePoints(text);
    Optional<Finding> forbidden = findForbiddenCharacter(file, codePoints);
    if (forbidden.isPresent()) {
      findings.add(forbidden.get());
      return documents;
    }
    YamlReader reader = new YamlReader(file, text, codePoints, limits, findings, duplicateKey);
    try {
      reader.readDocuments(documents);
    } catch (SyntaxError | YAMLException | NumberFormatException e) {
      Finding stumble = reader.syntaxFinding(e);
      findings.add(findMergeConflict(file, text)
          .or(() -> PasteArtifacts.explainSyntaxError(text, stumble.location()))
          .or(() -> suggestsMissingColon(e)
              ? MalformedEntry.explainSyntaxError(text, stumble.location())
              : Optional.empty())
          .orElse(stumble));
    }
    return documents;
  }

  /** Reports merge conflict markers, which are the likely cause of any syntax error. */
  private static Optional<Finding> findMergeConflict(String file, String text) {
    OptionalInt line = MergeConflicts.firstConflictLine(text);
    return line.isEmpty()
        ? Optional.empty()
        : Optional.of(syntaxFinding(
            new SourceLocation(file, line.getAsInt(), 1, ""),
            "there is an unresolved merge conflict here",
            "resolve the conflict, and remove the lines <<<<<<<, ======= and >>>>>>>"));
  }

  private Finding syntaxFinding(RuntimeException exception) {
    if (exception instanceof SyntaxError own) {
      return syntaxFinding(own.location, own.getMessage(), own.help);
    }
    if (exception instanceof MarkedYAMLException e) {
      Mark mark = e.getProblemMark() != null ? e.getProblemMark() : e.getContextMark();
      return syntaxFinding(location(file, mark), describeParseError(e), helpFor(e));
    }
    if (exception instanceof NumberFormatException) {
      // SnakeYAML parses the eight digits of a long Unicode escape as a signed int, so a large
      // escape causes a NumberFormatException.
      return syntaxFinding(
          location(file, reached),
          "a \\U escape after this position is not a valid Unicode character",
          "");
    }
    return syntaxFinding(
        SourceLocation.ofFile(file), "this is not YAML: " + exception.getMessage(), "");
  }

  private static Finding syntaxFinding(SourceLocation location, String message, String help) {
    return new Finding(SYNTAX, location, message, help);
  }

  private void readDocuments(List<YamlNode> documents) {
    while (!parser.checkEvent(Event.ID.StreamEnd)) {
      Event event = nextEvent();
      if (event instanceof DocumentStartEvent start) {
        anchors.clear();
        YamlNode root = readNode();
        boolean empty =
            !start.getExplicit() && root instanceof YamlScalar scalar && scalar.isNull();
        boolean commentsOnly = root instanceof YamlScalar scalar
            && scalar.isPlain()
            && scalar.text().isEmpty();
        if (!empty && !commentsOnly) {
          root.bindChildren();
          documents.add(root);
        }
      }
    }
  }

  private Event nextEvent() {
    Event event = parser.getEvent();
    reached = event.getEndMark();
    return event;
  }

  private YamlNode readNode() {
    Event event = nextEvent();
    if (event instanceof AliasEvent alias) {
      return resolveAlias(alias);
    }
    countValues(1, event.getStartMark());
    String anchor = ((NodeEvent) event).getAnchor();
    if (anchor == null) {
      return readValue(event);
    }
    long nodesBefore = nodes;
    int deepestBefore = deepest;
    deepest = depth;
    openAnchors.add(anchor);
    YamlNode node = readValue(event);
    openAnchors.remove(anchor);
    anchors.put(anchor, new Anchored(node, nodes - nodesBefore + 1, deepest - depth));
    deepest = Math.max(deepest, deepestBefore);
    return node;
  }

  private YamlNode readValue(Event event) {
    return event instanceof ScalarEvent scalar
        ? readScalar(scalar)
        : readCollection((CollectionStartEvent) event);
  }

  private YamlNode resolveAlias(AliasEvent event) {
    boolean open = openAnchors.contains(event.getAnchor());
    Anchored anchored = anchors.get(event.getAnchor());
    if (open || anchored == null) {
      throw new SyntaxError(
          location(file, event.getStartMark()),
          open
              ? "the alias *" + event.getAnchor() + " is inside the value that it refers to"
              : "the alias *" + event.getAnchor() + " is undefined, because there is no anchor &"
                  + event.getAnchor() + " above it",
          "");
    }
    countValues(anchored.size(), event.getStartMark());
    checkDepthLimit(anchored.height(), event.getStartMark());
    return anchored.node();
  }

  private void checkDepthLimit(int levels, Mark mark) {
    deepest = Math.max(deepest, depth + levels);
    if (depth + levels > limits.depth()) {
      throw new SyntaxError(
          location(file, mark),
          "the document is nested deeper than " + limits.depth() + " levels",
          "");
    }
  }

  private void countValues(long increment, Mark mark) {
    nodes += increment;
    if (nodes > limits.nodes()) {
      throw new SyntaxError(
          location(file, mark),
          "the file has more than " + limits.nodes() + " values when its aliases are expanded",
          "split the file, or use fewer aliases");
    }
  }

  private YamlScalar readScalar(ScalarEvent event) {
    boolean plain = event.isPlain();
    String tag = event.getTag();
    if (tag != null) {
      if (!PLAIN_TAGS.contains(tag) && !TEXT_TAGS.contains(tag)) {
        throw unknownTagError(event.getStartMark(), tag);
      }
      plain = PLAIN_TAGS.contains(tag);
    }
    Mark mark = event.getStartMark();
    // Check only double-quoted strings, because only an escape sequence can produce an unpaired
    // surrogate.
    if (event.isDQuoted() && hasUnpairedSurrogate(event.getValue())) {
      throw new SyntaxError(
          location(file, mark),
          "this string contains a Unicode escape that is only half of a surrogate pair",
          "replace the escape with the character itself");
    }
    if (startsWithTab(event)) {
      throw new SyntaxError(
          location(file, mark),
          "the first line of this text starts with a tab, which kubectl reads as indentation",
          "put the text in double quotes, with \\t for the tab");
    }
    int blockColumn = event.isLiteral() ? lines.firstColumnBelow(mark.getLine()) : 0;
    return new YamlScalar(
        file, mark.getLine() + 1, mark.getColumn() + 1, event.getValue(), plain, blockColumn);
  }

  /**
   * Returns whether a block scalar starts with a tab, which breaks kubectl's indentation detection.
   */
  private static boolean startsWithTab(ScalarEvent event) {
    boolean isBlock = event.isLiteral() || event.isFolded();
    int start = 0;
    while (isBlock && event.getValue().startsWith("\n", start)) {
      start++;
    }
    return isBlock && event.getValue().startsWith("\t", start);
  }

  private static boolean hasUnpairedSurrogate(String text) {
    for (int at = 0; at < text.length(); at += Character.charCount(text.codePointAt(at))) {
      // codePointAt combines valid pairs, so a result in the surrogate range is unpaired.
      int c = text.codePointAt(at);
      if (c >= Character.MIN_SURROGATE && c <= Character.MAX_SURROGATE) {
        return true;
      }
    }
    return false;
  }

  private YamlNode readCollection(CollectionStartEvent event) {
    Mark mark = event.getStartMark();
    if (event.getTag() != null && !COLLECTION_TAGS.contains(event.getTag())) {
      throw unknownTagError(mark, event.getTag());
    }
    checkDepthLimit(1, mark);
    depth++;
    YamlNode node = event instanceof MappingStartEvent ? readMap(mark) : readList(mark);
    depth--;
    return node;
  }

  private YamlList readList(Mark mark) {
    List<YamlNode> items = new ArrayList<>();
    while (!parser.checkEvent(Event.ID.SequenceEnd)) {
      items.add(readNode());
    }
    nextEvent();
    return new YamlList(file, mark.getLine() + 1, mark.getColumn() + 1, items);
  }

  private YamlMap readMap(Mark mark) {
    Map<String, YamlMap.Entry> own = new LinkedHashMap<>();
    List<YamlMap> merged = new ArrayList<>();
    while (!parser.checkEvent(Event.ID.MappingEnd)) {
      Mark keyMark = parser.peekEvent().getStartMark();
      if (!(readNode() instanceof YamlScalar key)) {
        throw new SyntaxError(
            location(file, keyMark), "a key must be text, not a map or a list", "");
      }
      YamlNode value = readNode();
      if (key.isPlain() && key.text().equals(MERGE_KEY)) {
        collectMergeSources(merged, value);
        continue;
      }
      YamlMap.Entry first = own.putIfAbsent(key.text(), new YamlMap.Entry(key, value));
      if (first != null) {
        SyntaxError fault = new SyntaxError(
            location(file, keyMark),
            "the key \"" + Texts.shortenForDisplay(key.text())
                + "\" is duplicated. It already appears on line "
                + first.key().line(),
            "remove one of the two keys, because other tools silently keep only the last");
        findings.add(
            duplicateKey.orElseThrow(() -> fault), fault.location, fault.getMessage(), fault.help);
        own.put(key.text(), new YamlMap.Entry(key, value));
      }
    }
    nextEvent();
    // The map's own keys override merged keys, and an earlier merged map overrides a later merged
    // map (YAML merge key, working draft 2005-01-18).
    for (YamlMap source : merged) {
      for (YamlMap.Entry entry : source.entries()) {
        if (own.putIfAbsent(entry.name(), entry) == null) {
          countValues(1, mark);
        }
      }
    }
    return new YamlMap(file, mark.getLine() + 1, mark.getColumn() + 1, own);
  }

  private void collectMergeSources(List<YamlMap> merged, YamlNode value) {
    List<YamlNode> sources = value instanceof YamlList list ? list.items() : List.of(value);
    for (YamlNode source : sources) {
      if (!(source instanceof YamlMap map)) {
        throw new SyntaxError(
            source.location(),
            "the merge key << needs a map or a list of maps, not " + source.describeKind(),
            "");
      }
      merged.add(map);
    }
  }

  private SyntaxError unknownTagError(Mark mark, String tag) {
    return new SyntaxError(
        location(file, mark),
        "the tag " + Texts.shortenForDisplay(tag.replace(TAG_PREFIX, "!!")) + " is not supported",
        "remove the tag");
  }

  private static SourceLocation location(String file, Mark mark) {
    return mark == null
        ? SourceLocation.ofFile(file)
        : new SourceLocation(file, mark.getLine() + 1, mark.getColumn() + 1, "");
  }

  private static String describeParseError(MarkedYAMLException e) {
    if (e.getProblem() == null) {
      return "this is not valid YAML";
    }
    String problem = e.getProblem().strip();
    for (Map.Entry<String, String> known : PLAIN_PROBLEMS) {
      if (problem.contains(known.getKey())) {
        return known.getValue();
      }
    }
    String context = e.getContext() == null ? "" : " " + e.getContext().strip();
    // Replace control characters, because the parser's message can quote them from the input.
    return ("this is not valid YAML: " + problem + context)
        .replaceAll("\\s+", " ")
        .replaceAll("\\p{Cc}", "\uFFFD");
  }

  /** Returns whether the error suggests a missing colon on the previous line. */
  private static boolean suggestsMissingColon(RuntimeException exception) {
    return exception instanceof MarkedYAMLException e
        && e.getProblem() != null
        && (e.getProblem().contains("mapping values are not allowed")
            || e.getProblem().contains("could not find expected ':'")
            || e.getProblem().contains("but found '<block mapping start>'"));
  }

  private static String helpFor(MarkedYAMLException e) {
    String problem = String.valueOf(e.getProblem());
    if (problem.startsWith("expected ',' or")) {
      int opened = e.getContextMark().getLine();
      return opened < e.getProblemMark().getLine()
          ? "close the bracket that opens on line " + (opened + 1)
          : "separate entries with a comma and a space, and put text with brackets in quotes";
    }
    if (problem.contains("TAB")) {
      return "indent with spaces";
    }
    if (problem.contains("mapping values are not allowed")) {
      return "put the value in quotes, or check the indentation of this line";
    }
    if (problem.contains("but found '<block mapping start>'")) {
      return "align this line with the other fields of its map";
    }
    return problem.contains("but found '<scalar>'")
        ? "to write a quote inside single quotes, double it, as in 'it''s'"
        : "";
  }

  private static int[] codePoints(String text) {
    int length = text.length();
    int[] codePoints = new int[length];
    int count = 0;
    for (int at = 0; at < length; at++) {
      char c = text.charAt(at);
      int codePoint = c;
      if (Character.isHighSurrogate(c)) {
        codePoint = text.codePointAt(at);
        at += Character.charCount(codePoint) - 1;
      }
      codePoints[count++] = codePoint;
    }
    return count == length ? codePoints : Arrays.copyOf(codePoints, count);
  }

  private static Optional<Finding> findForbiddenCharacter(String file, int[] text) {
    for (int at = 0; at < text.length; at++) {
      int c = text[at];
      // Fast path for printable ASCII.
      if ((c < ' ' || c > '~') && c != '\n' && !StreamReader.isPrintable(c)) {
        return Optional.of(syntaxFinding(
            SourceLocation.afterPrefix(file, new String(text, 0, at)),
            "the character U+%04X is not allowed in YAML".formatted(c),
            "remove the character, or write it as an escape sequence in a double-quoted string"));
      }
    }
    return Optional.empty();
  }

  /** Aborts parsing. Always caught within this class. */
  private static final class SyntaxError extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private final transient SourceLocation location;
    private final String help;

    SyntaxError(SourceLocation location, String message, String help) {
      super(message, null, false, false);
      this.location = location;
      this.help = help;
    }
  }
}
