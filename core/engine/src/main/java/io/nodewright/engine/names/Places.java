package io.nodewright.engine.names;

/// Finds the elements of one sorted array in another, in linear time.
final class Places {

  private Places() {}

  /// The index in `among` of each name, or -1 if it is absent.
  static int[] of(String[] names, String[] among) {
    int[] places = new int[names.length];
    int next = 0;
    boolean shared = true; // compare by identity while the arrays share their instances
    for (int i = 0; i < names.length; i++) {
      int place = shared ? ofObject(names[i], among, next) : -1;
      if (place < 0) {
        shared = false;
        while (next < among.length && among[next].compareTo(names[i]) < 0) {
          next++;
        }
        place = next < among.length && among[next].equals(names[i]) ? next : -1;
      }
      places[i] = place;
      next = Math.max(next, place);
    }
    return places;
  }

  @SuppressWarnings("ReferenceEquality") // after a miss, the caller compares the strings
  private static int ofObject(String name, String[] among, int from) {
    for (int place = from; place < among.length; place++) {
      if (among[place] == name) {
        return place;
      }
    }
    return -1;
  }
}
