package io.nodewright.engine.names;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// An immutable sorted map with string keys, backed by two arrays, so that it is cheap to build,
/// iterate and compare. Each entry has an index, which the method names call its place. Maps with
/// the same keys can share their key array. Values are never null.
public final class ByName<V> extends AbstractMap<String, V> implements SortedMap<String, V> {

  private static final ByName<?> EMPTY = new ByName<>(new String[0], new Object[0]);

  private final String[] names;
  private final Object[] values;

  private ByName(String[] names, Object[] values) {
    this.names = names;
    this.values = values;
  }

  @SuppressWarnings("unchecked") // an empty map has no values to cast
  public static <V> ByName<V> empty() {
    return (ByName<V>) EMPTY;
  }

  public static <V> ByName<V> of(String name, V value) {
    return new ByName<>(new String[] {name}, new Object[] {value});
  }

  public static <V> ByName<V> copyOf(Map<String, ? extends V> map) {
    if (map.isEmpty()) {
      return empty();
    }
    if (map instanceof ByName<?>) {
      @SuppressWarnings("unchecked") // safe, because the map is immutable
      ByName<V> same = (ByName<V>) map;
      return same;
    }
    boolean inOrder = map instanceof SortedMap<?, ?> sorted && sorted.comparator() == null;
    Builder<V> builder = new Builder<>(map.size());
    (inOrder ? map : new TreeMap<String, V>(map)).forEach(builder::add);
    return builder.build();
  }

  /// Builds a map from entries that are added in key order.
  public static final class Builder<V> {
    private final String[] pattern;
    private boolean follows;
    private String[] names;
    private Object[] values;
    private int size;

    public Builder(int expected) {
      this.pattern = new String[0];
      this.names = new String[expected];
      this.values = new Object[expected];
    }

    /// @param pattern a map that is expected to have the same keys. The new map shares its key
    ///   array if the added keys are the very same `String` instances.
    public Builder(ByName<?> pattern) {
      this.pattern = pattern.names;
      this.follows = true;
      this.names = pattern.names;
      this.values = new Object[pattern.names.length];
    }

    /// Appends an entry. The caller must add keys in ascending order, without duplicates; this is
    /// not checked.
    public void add(String name, V value) {
      if (size == values.length) {
        values = Arrays.copyOf(values, Math.max(8, 2 * size));
      }
      if (follows && !isNext(name)) {
        follows = false;
        names = Arrays.copyOf(pattern, values.length); // copy on write, because the array is shared
      }
      if (!follows) {
        if (size == names.length) {
          names = Arrays.copyOf(names, values.length);
        }
        names[size] = name;
      }
      values[size++] = value;
    }

    @SuppressWarnings("ReferenceEquality") // a false negative only costs a copy of the array
    private boolean isNext(String name) {
      return size < pattern.length && pattern[size] == name;
    }

    /// Returns the map. The builder must not be used afterwards.
    public ByName<V> build() {
      return size == 0 ? empty() : new ByName<>(first(names), first(values));
    }

    private <T> T[] first(T[] all) {
      return all.length == size ? all : Arrays.copyOf(all, size);
    }
  }

  /// A cursor for looking up keys in ascending order.
  public Cursor<V> cursor() {
    return new Cursor<>(this);
  }

  /// An equal map that shares the key array of `other`, which makes later comparisons faster.
  /// Returns this map if the keys differ.
  public ByName<V> namedAs(ByName<?> other) {
    return Arrays.equals(names, other.names) ? new ByName<>(other.names, values) : this;
  }

  /// The indexes in this map of the keys that `others` also has.
  public BitSet placesOf(SortedMap<String, ?> others) {
    return found(eachPlaceOf(copyOf(others)));
  }

  /// The indexes in this map of the keys that are in `wanted`.
  ///
  /// @param wanted in natural order
  public BitSet placesOfNames(SortedSet<String> wanted) {
    return found(SortedSearch.indexesOf(wanted.toArray(String[]::new), names));
  }

  private BitSet found(int[] indexes) {
    BitSet found = new BitSet(names.length);
    for (int index : indexes) {
      if (index >= 0) {
        found.set(index);
      }
    }
    return found;
  }

  /// For each key of `others`, in order, its index in this map, or -1 if it is absent.
  public int[] eachPlaceOf(ByName<?> others) {
    return SortedSearch.indexesOf(others.names, names);
  }

  public String name(int index) {
    return names[index];
  }

  @SuppressWarnings("unchecked") // the array holds only values of type V
  public V value(int index) {
    return (V) values[index];
  }

  /// The index of a key; negative if it is absent.
  public int place(String name) {
    return Arrays.binarySearch(names, name);
  }

  @Override
  public int size() {
    return names.length;
  }

  @Override
  public @Nullable V get(@Nullable Object key) {
    int index = key instanceof String name ? place(name) : -1;
    return index < 0 ? null : value(index);
  }

  @Override
  public boolean containsKey(@Nullable Object key) {
    return key instanceof String name && place(name) >= 0;
  }

  @Override
  public void forEach(BiConsumer<? super String, ? super V> action) {
    for (int i = 0; i < names.length; i++) {
      action.accept(names[i], value(i));
    }
  }

  @Override
  public Set<Map.Entry<String, V>> entrySet() {
    return new AbstractSet<>() {
      @Override
      public int size() {
        return names.length;
      }

      @Override
      public Iterator<Map.Entry<String, V>> iterator() {
        return entries();
      }
    };
  }

  private Iterator<Map.Entry<String, V>> entries() {
    return new Iterator<>() {
      private int next;

      @Override
      public boolean hasNext() {
        return next < names.length;
      }

      @Override
      public Map.Entry<String, V> next() {
        if (next == names.length) {
          throw new NoSuchElementException("no more names");
        }
        return Map.entry(names[next], value(next++));
      }
    };
  }

  @Override
  @SuppressWarnings("unchecked") // the array holds only values of type V
  public List<V> values() {
    return (List<V>) Collections.unmodifiableList(Arrays.asList(values));
  }

  /// Returns null, because keys are in natural order.
  @Override
  public @Nullable Comparator<? super String> comparator() {
    return null;
  }

  @Override
  public SortedMap<String, V> subMap(String from, String to) {
    return range(atLeast(from), atLeast(to));
  }

  @Override
  public SortedMap<String, V> headMap(String to) {
    return range(0, atLeast(to));
  }

  @Override
  public SortedMap<String, V> tailMap(String from) {
    return range(atLeast(from), size());
  }

  private int atLeast(String name) {
    int index = place(name);
    return index < 0 ? -index - 1 : index;
  }

  private ByName<V> range(int from, int to) {
    return new ByName<>(Arrays.copyOfRange(names, from, to), Arrays.copyOfRange(values, from, to));
  }

  @Override
  public String firstKey() {
    if (isEmpty()) {
      throw new NoSuchElementException("no name");
    }
    return names[0];
  }

  @Override
  public String lastKey() {
    if (isEmpty()) {
      throw new NoSuchElementException("no name");
    }
    return names[names.length - 1];
  }

  @Override
  public boolean equals(@Nullable Object other) {
    if (!(other instanceof ByName<?> map)) {
      return super.equals(other);
    }
    if (size() != map.size()) {
      return false;
    }
    return Arrays.equals(names, map.names) && Arrays.equals(values, map.values);
  }

  @Override
  public int hashCode() {
    int sum = 0;
    for (int i = 0; i < size(); i++) {
      sum += names[i].hashCode() ^ values[i].hashCode();
    }
    return sum;
  }
}
