package io.nodewright.cli.dashboard;

import java.util.List;
import java.util.function.Function;

/// One page of a table that can have a row for every node.
///
/// @param previous the URL of the previous page; empty on the first page
/// @param next the URL of the next page; empty on the last page
record Paged<T>(List<T> items, int first, int last, int size, String previous, String next) {
  private static final int ROWS = 25;

  /// A page past the end shows the last one, because tables shrink while they are open.
  static <T> Paged<T> of(List<T> all, ViewQuery query) {
    int pages = Math.max(1, Math.ceilDiv(all.size(), ROWS));
    int page =
        query.get("page").matches("\\d{1,9}")
            ? Math.clamp(Integer.parseInt(query.get("page")), 1, pages)
            : 1;
    int from = (page - 1) * ROWS;
    int to = Math.min(all.size(), from + ROWS);
    return new Paged<>(
        all.subList(from, to),
        from + 1,
        to,
        all.size(),
        page == 1 ? "" : query.with("page", Integer.toString(page - 1)).href(),
        page == pages ? "" : query.with("page", Integer.toString(page + 1)).href());
  }

  <R> Paged<R> map(Function<T, R> row) {
    return new Paged<>(items.stream().map(row).toList(), first, last, size, previous, next);
  }

  boolean several() {
    return size > ROWS;
  }
}
