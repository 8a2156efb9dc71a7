package io.github.kafkak3s.faults.checker;

import io.github.kafkak3s.faults.history.Event.Disturbance;
import io.github.kafkak3s.faults.history.History;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Shows the disturbances of a run together with their effect on writes. */
public final class Timeline {
  private static final int LEFT = 190;
  private static final int WIDTH = 800;
  private static final int ROW_HEIGHT = 16;
  private static final int DECADE_HEIGHT = 36;
  private static final List<String> DECADES =
      List.of("1 ms", "10 ms", "100 ms", "1 s", "10 s", "100 s", "1000 s");

  private final History history;
  private final List<Disturbance> disturbances;

  public Timeline(History history) {
    this.history = history;
    this.disturbances = history.all(Disturbance.class).stream()
        .sorted(Comparator.comparingLong(Disturbance::startedAt))
        .toList();
  }

  /** Returns a line for each disturbance, with the longest pause that began before the next one. */
  public String describePauses() {
    NavigableMap<Long, String> labels = new TreeMap<>();
    disturbances.forEach(
        each -> labels.merge(each.startedAt(), each.label(), (first, next) -> first + ", " + next));
    Map<Long, Long> longest = new HashMap<>();
    for (History.Pause pause : history.pauses()) {
      // A pause starts with the last acknowledgement, shortly before the disturbance that causes
      // it.
      Long cause = labels.floorKey(Math.min(pause.start() + 2000, pause.end()));
      if (cause != null) {
        longest.merge(cause, pause.millis(), Math::max);
      }
    }
    StringBuilder text = new StringBuilder();
    labels.forEach((start, label) -> {
      text.append(
          String.format(Locale.ROOT, "  at %4d s  %s", (start - history.start()) / 1000, label));
      if (longest.containsKey(start)) {
        text.append(
            String.format(Locale.ROOT, ": longest pause %.1f s", longest.get(start) / 1000.0));
      }
      text.append('\n');
    });
    return text.toString();
  }

  /**
   * Draws a bar for each disturbance, above the highest latency of the writes sent at each time.
   */
  public String toSvg(List<Violation> violations) {
    int bottom = (disturbances.size() + 2) * ROW_HEIGHT + (DECADES.size() - 1) * DECADE_HEIGHT;
    StringBuilder svg = new StringBuilder();
    svg.append(
        "<svg xmlns='http://www.w3.org/2000/svg' width='%s' height='%s' font-family='sans-serif' font-size='11'>\n"
            .formatted(LEFT + WIDTH + 20, bottom + 25));
    svg.append(rectangle(0, 0, LEFT + WIDTH + 20, bottom + 25, "white"));
    for (int row = 0; row < disturbances.size(); row++) {
      Disturbance each = disturbances.get(row);
      int y = (row + 1) * ROW_HEIGHT;
      svg.append(label(LEFT - 8, y, each.label()));
      svg.append(rectangle(
          x(each.startedAt()),
          y - 10,
          Math.max(3, x(each.time()) - x(each.startedAt())),
          12,
          each.outage() ? "darkorange" : "gray"));
    }
    drawAxes(svg, bottom);
    drawLatencies(svg, bottom);
    violations.stream().findFirst().ifPresent(first -> {
      svg.append(rectangle(x(first.time()), 0, 2, bottom, "red"));
      svg.append(
          label(x(first.time()) - 4, bottom - 200, "violation: " + first.rule().keyword()));
    });
    return svg.append("</svg>\n").toString();
  }

  private void drawAxes(StringBuilder svg, int bottom) {
    svg.append(label(LEFT - 70, bottom - 3 * DECADE_HEIGHT + 4, "write latency"));
    for (int decade = 0; decade < DECADES.size(); decade++) {
      int y = bottom - decade * DECADE_HEIGHT;
      svg.append(rectangle(LEFT, y, WIDTH, 1, "gainsboro"))
          .append(label(LEFT - 8, y + 4, DECADES.get(decade)));
    }
    long minutes = (history.end() - history.start()) / 60_000;
    for (long minute = 0; minute <= minutes; minute += 1 + minutes / 15) {
      svg.append(label(x(history.start() + minute * 60_000) + 15, bottom + 18, minute + " min"));
    }
  }

  private void drawLatencies(StringBuilder svg, int bottom) {
    Map<Long, Long> highestByColumn = new TreeMap<>();
    for (History.Write write : history.writes()) {
      highestByColumn.merge(
          x(write.sentAt()), Math.max(1, write.acknowledgedAt() - write.sentAt()), Math::max);
    }
    svg.append("<path stroke='steelblue' stroke-width='2' d='");
    highestByColumn.forEach((x, millis) -> svg.append("M%s %sh2"
        .formatted(x, bottom - Math.round(DECADE_HEIGHT * Math.log10(millis.doubleValue())))));
    svg.append("'/>\n");
  }

  private long x(long time) {
    return LEFT
        + Math.max(0, time - history.start())
            * WIDTH
            / Math.max(1, history.end() - history.start());
  }

  private static String rectangle(long x, long y, long width, long height, String color) {
    return "<rect x='%s' y='%s' width='%s' height='%s' fill='%s'/>\n"
        .formatted(x, y, width, height, color);
  }

  private static String label(long right, long y, String text) {
    return "<text x='%s' y='%s' text-anchor='end'>%s</text>\n".formatted(right, y, text);
  }
}
