package io.nodewright.engine.names;

/// Finds names among others; both are in order.
final class Places {

  private Places() {}

  /// The place of each name; -1 for one that is not there.
  static int[] of(String[] names, String[] among) {
    int[] places = new int[names.length];
    int next = 0;
    boolean shared = true; // as long as they are the same objects, nobody has to read them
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

  @SuppressWarnings("ReferenceEquality") // who gets -1 reads the names
  private static int ofObject(String name, String[] among, int from) {
    for (int place = from; place < among.length; place++) {
      if (among[place] == name) {
        return place;
      }
    }
    return -1;
  }
}
