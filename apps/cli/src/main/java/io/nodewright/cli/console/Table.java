package io.nodewright.cli.console;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// A text table. Each column is as wide as its widest cell, with two spaces between columns and no
/// trailing spaces.
public final class Table {

  private static final String GAP = "  ";
  private final List<String> headings;
  private final List<List<String>> rows = new ArrayList<>();

  /// @param headings the column headings, in upper case
  public Table(List<String> headings) {
    this.headings = List.copyOf(headings);
  }

  /// Adds a row with one cell per heading. An empty cell is shown as `-`.
  public void add(List<String> cells) {
    if (cells.size() != headings.size()) {
      throw new IllegalStateException(cells.size() + " cells under " + headings);
    }
    List<String> row = new ArrayList<>(cells.size());
    cells.forEach(cell -> row.add(cell(cell)));
    rows.add(row);
  }

  public boolean isEmpty() {
    return rows.isEmpty();
  }

  /// Prints the table, or `No resources found.` on stderr if it has no rows.
  public void print(Console console) {
    if (isEmpty()) {
      console.info("No resources found.");
      return;
    }
    console.text(text());
  }

  /// Renders the headings and all rows.
  public String text() {
    int[] widths = widths();
    StringBuilder text = new StringBuilder();
    line(text, headings, widths);
    rows.forEach(row -> line(text, row, widths));
    return text.toString();
  }

  public List<List<String>> rows() {
    return List.copyOf(rows);
  }

  /// Renders the matching rows, without the headings.
  public String textOf(Predicate<List<String>> wanted) {
    int[] widths = widths();
    StringBuilder text = new StringBuilder();
    rows.stream().filter(wanted).forEach(row -> line(text, row, widths));
    return text.toString();
  }

  private int[] widths() {
    int[] widths = new int[headings.size()];
    for (int i = 0; i < widths.length; i++) {
      widths[i] = headings.get(i).length();
    }
    for (List<String> row : rows) {
      for (int i = 0; i < widths.length; i++) {
        widths[i] = Math.max(widths[i], row.get(i).length());
      }
    }
    return widths;
  }

  private static void line(StringBuilder text, List<String> cells, int[] widths) {
    for (int i = 0; i < widths.length; i++) {
      String cell = cells.get(i);
      text.append(cell);
      if (i < widths.length - 1) {
        text.repeat(" ", widths[i] - cell.length()).append(GAP);
      }
    }
    text.append('\n');
  }

  /// Replaces control characters, because names and images are untrusted input.
  private static String cell(String text) {
    if (text.isEmpty()) {
      return "-";
    }
    for (int i = 0; i < text.length(); i++) {
      if (Character.isISOControl(text.charAt(i))) {
        return text.replaceAll("\\p{Cc}", "?");
      }
    }
    return text;
  }
}
