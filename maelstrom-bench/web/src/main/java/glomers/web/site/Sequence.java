package glomers.web.site;

import glomers.bench.page.Html;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Renders a sequence diagram as a CSS grid. It supports the subset of Mermaid that the lessons use:
 * participants, messages and notes.
 */
final class Sequence {

  private static final Pattern PARTICIPANT = Pattern.compile("participant (\\w+)(?: as (.*))?");
  private static final Pattern MESSAGE = Pattern.compile("(\\w+)(-?->>)(\\w+): (.*)");
  private static final Pattern NOTE = Pattern.compile("Note over (\\w+)(?:,(\\w+))?: (.*)");

  private final Map<String, String> participants = new LinkedHashMap<>();
  private final List<String> rows = new ArrayList<>();

  private Sequence() {}

  static boolean isDiagram(String text) {
    return text.startsWith("sequenceDiagram");
  }

  static String draw(String text) {
    Sequence sequence = new Sequence();
    text.lines().skip(1).map(String::strip).filter(line -> !line.isEmpty()).forEach(sequence::add);
    int count = sequence.participants.size();
    StringBuilder html =
        new StringBuilder(
            String.format(Locale.ROOT, "<div class=\"sequence\" style=\"--count: %d\">\n", count));
    int index = 0;
    for (String name : sequence.participants.values()) {
      html.append(
          String.format(
              Locale.ROOT,
              "<b style=\"grid-column: %d / span 2\">%s</b>\n",
              2 * index++ + 1,
              Html.escape(name)));
    }
    sequence.rows.forEach(html::append);
    return html.append("</div>\n").toString();
  }

  private void add(String line) {
    Matcher participant = PARTICIPANT.matcher(line);
    Matcher message = MESSAGE.matcher(line);
    Matcher note = NOTE.matcher(line);
    if (participant.matches()) {
      String name = participant.group(2);
      participants.put(participant.group(1), name == null ? participant.group(1) : name);
    } else if (message.matches()) {
      int from = indexOf(message.group(1));
      int to = indexOf(message.group(3));
      String style =
          (from < to ? "right" : "left") + (message.group(2).length() > 3 ? " reply" : "");
      // Each participant spans two grid columns, so an arrow can start and end at their centers.
      row(style, 2 * Math.min(from, to) + 2, 2 * Math.max(from, to) + 2, message.group(4));
    } else if (note.matches()) {
      int first = indexOf(note.group(1));
      int last = note.group(2) == null ? first : indexOf(note.group(2));
      row("note", 2 * first + 1, 2 * last + 3, note.group(3));
    } else {
      throw new IllegalArgumentException("Unsupported line in a sequence diagram: " + line);
    }
  }

  private int indexOf(String participant) {
    return List.copyOf(participants.keySet()).indexOf(participant);
  }

  private void row(String style, int from, int to, String label) {
    rows.add(
        String.format(
            Locale.ROOT,
            "<span class=\"%s\" style=\"grid-column: %d / %d\">%s</span>\n",
            style,
            from,
            to,
            Html.escape(label)));
  }
}
