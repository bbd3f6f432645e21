package io.nodewright.engine.names;

/// Finds the elements of one sorted array in another, in linear time.
final class SortedSearch {

  private SortedSearch() {}

  /// The index in `among` of each name, or -1 if it is absent.
  static int[] indexesOf(String[] names, String[] among) {
    int[] indexes = new int[names.length];
    int next = 0;
    boolean shared = true; // compare by identity while the arrays share their instances
    for (int i = 0; i < names.length; i++) {
      int index = shared ? indexOfInstance(names[i], among, next) : -1;
      if (index < 0) {
        shared = false;
        while (next < among.length && among[next].compareTo(names[i]) < 0) {
          next++;
        }
        index = next < among.length && among[next].equals(names[i]) ? next : -1;
      }
      indexes[i] = index;
      next = Math.max(next, index);
    }
    return indexes;
  }

  @SuppressWarnings("ReferenceEquality") // after a miss, the caller compares the strings
  private static int indexOfInstance(String name, String[] among, int from) {
    for (int index = from; index < among.length; index++) {
      if (among[index] == name) {
        return index;
      }
    }
    return -1;
  }
}
