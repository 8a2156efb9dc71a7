package io.github.kafkak3s.core.kafka;

import io.github.kafkak3s.core.kafka.ParsedJaasConfig.LoginModuleEntry;
import io.github.kafkak3s.core.kafka.ParsedJaasConfig.Section;
import io.github.kafkak3s.core.kafka.ParsedJaasConfig.SyntaxError;
import java.io.IOException;
import java.io.StreamTokenizer;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Parses a JAAS configuration with the same tokenizer settings as the JDK and Kafka, stopping at
 * the first error.
 */
final class JaasParser {
  private static final Set<String> FLAGS =
      Set.of("required", "requisite", "sufficient", "optional");

  private final StreamTokenizer tokens;
  private final boolean isOption;
  private int lineBefore = 1;
  private int line = 1;
  private Optional<SyntaxError> fault = Optional.empty();
  private boolean isUnknown;

  JaasParser(String text, boolean isOption) {
    this.isOption = isOption;
    tokens = new StreamTokenizer(new StringReader(text));
    tokens.slashSlashComments(true);
    tokens.slashStarComments(true);
    for (char c : new char[] {'-', '_', '$'}) {
      tokens.wordChars(c, c);
    }
    if (!isOption) {
      tokens.wordChars('*', '*');
    }
    tokens.ordinaryChar('\0');
    tokens.wordChars('\0', '\0');
    readNextToken();
  }

  Optional<ParsedJaasConfig> parseFile() {
    List<Section> sections = new ArrayList<>();
    while (canContinue() && tokens.ttype != StreamTokenizer.TT_EOF) {
      String name = expectWord("the name of a section");
      expectToken('{', line, "an opening brace");
      List<LoginModuleEntry> modules = new ArrayList<>();
      while (canContinue() && tokens.ttype != '}') {
        modules.add(parseModule());
      }
      expectToken('}', line, "a closing brace");
      expectToken(';', lineBefore, "a semicolon after the closing brace");
      if (canContinue()) {
        sections.add(new Section(name, modules));
      }
    }
    return buildResult(sections);
  }

  Optional<ParsedJaasConfig> parsePropertyValue() {
    List<LoginModuleEntry> modules = new ArrayList<>();
    while (canContinue() && tokens.ttype != StreamTokenizer.TT_EOF) {
      modules.add(parseModule());
    }
    return buildResult(List.of(new Section("", modules)));
  }

  private Optional<ParsedJaasConfig> buildResult(List<Section> sections) {
    return isUnknown ? Optional.empty() : Optional.of(new ParsedJaasConfig(sections, fault));
  }

  private LoginModuleEntry parseModule() {
    String type = expectWord("the class of a login module");
    int lineOfFlag = line;
    if (!FLAGS.contains(expectWord("required").toLowerCase(Locale.ROOT))) {
      recordSyntaxError(lineOfFlag, "required");
    }
    Map<String, String> options = new LinkedHashMap<>();
    while (canContinue() && tokens.ttype != ';') {
      int end = lineBefore;
      if (tokens.ttype == '}' || tokens.ttype == StreamTokenizer.TT_EOF) {
        recordSyntaxError(end, "a semicolon after the last option");
      }
      String key = expectWord("the name of an option");
      // If a semicolon is missing, the next module's class name is parsed as an option name, so
      // report a name with a dot as a missing semicolon.
      boolean isClass = key.indexOf('.') > 0;
      expectToken(
          '=',
          isClass ? end : line,
          isClass ? "a semicolon after the last option" : "an equals sign");
      options.put(key, expectWord("the value of an option"));
    }
    expectToken(';', lineBefore, "a semicolon after the last option");
    return new LoginModuleEntry(type, options);
  }

  private boolean canContinue() {
    return fault.isEmpty() && !isUnknown;
  }

  private void recordSyntaxError(int errorLine, String expected) {
    if (canContinue()) {
      fault = Optional.of(new SyntaxError(errorLine, expected));
    }
  }

  private void expectToken(char sign, int errorLine, String expected) {
    if (tokens.ttype != sign) {
      recordSyntaxError(errorLine, expected);
    }
    readNextToken();
  }

  private String expectWord(String expected) {
    boolean isPlain = tokens.ttype == StreamTokenizer.TT_WORD;
    boolean isWord = isPlain || tokens.ttype == '"' || isOption && tokens.ttype == '\'';
    String word = isWord ? tokens.sval : "";
    if (!isWord) {
      recordSyntaxError(line, expected);
    } else if (isPlain && word.indexOf('\0') >= 0) {
      isUnknown = canContinue() || isUnknown;
    }
    readNextToken();
    return word;
  }

  private void readNextToken() {
    try {
      lineBefore = line;
      tokens.nextToken();
      line = tokens.lineno();
    } catch (IOException e) {
      throw new UncheckedIOException("a text in memory", e);
    }
  }
}
