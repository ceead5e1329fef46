extension KeyValueModel {
  /// The contents of a store.
  ///
  /// A search creates many states, each differing from its predecessor in one value. A state is therefore a single
  /// array, which is cheap to copy, with a hash that is updated incrementally.
  public struct State: Hashable, Sendable {
    /// Sorted by key.
    private var pairs: [KeyValuePair] = []
    private var digest: UInt64 = 0

    subscript(key: String) -> String? {
      let index = index(of: key)
      return holds(key, at: index) ? pairs[index].value : nil
    }

    /// Sets the value of a key.
    mutating func put(_ value: String, under key: String) {
      let index = index(of: key)
      let pair = KeyValuePair(key, value)
      if holds(key, at: index) {
        digest ^= pairs[index].mixedHash
        pairs[index] = pair
      } else {
        pairs.insert(pair, at: index)
      }
      digest ^= pair.mixedHash
    }

    /// Appends to the value of a key, or sets the value if the key is missing.
    mutating func append(_ text: String, under key: String) {
      let index = index(of: key)
      guard holds(key, at: index) else { return put(text, under: key) }
      digest ^= pairs[index].mixedHash
      pairs[index].append(text)
      digest ^= pairs[index].mixedHash
    }

    /// Deletes a key.
    mutating func remove(_ key: String) {
      let index = index(of: key)
      guard holds(key, at: index) else { return }
      digest ^= pairs.remove(at: index).mixedHash
    }

    /// Returns the index of a key, or its insertion point if it is missing.
    private func index(of key: String) -> Int {
      var low = 0
      var high = pairs.count
      while low < high {
        let middle = (low + high) / 2
        if pairs[middle].key < key { low = middle + 1 } else { high = middle }
      }
      return low
    }

    private func holds(_ key: String, at index: Int) -> Bool { index < pairs.count && pairs[index].key == key }

    /// Hashes the contents.
    public func hash(into hasher: inout Hasher) { hasher.combine(digest) }

    /// Returns whether two stores have the same contents.
    public static func == (left: State, right: State) -> Bool {
      left.digest == right.digest && left.pairs == right.pairs
    }

    /// The approximate memory usage in bytes, assuming that all values but one are shared with earlier states.
    var size: Int {
      let texts = pairs.reduce(0) { $0 + $1.value.utf8.count }
      return 64 + pairs.count * MemoryLayout<KeyValuePair>.stride + texts / max(1, pairs.count)
    }
  }
}

/// A key and its value.
private struct KeyValuePair: Hashable {
  let key: String
  private(set) var value: String
  /// A hash of the key and value that can be extended when the value is appended to.
  private var digest: UInt64

  init(_ key: String, _ value: String) {
    self.key = key
    self.value = value
    // The separator 0xFF never occurs in UTF-8, so the boundary between key and value affects the hash.
    digest = value.utf8.digest(after: (key.utf8.digest(after: 0xCBF2_9CE4_8422_2325) ^ 0xFF) &* 0x100_0000_01B3)
  }

  mutating func append(_ text: String) {
    value += text
    digest = text.utf8.digest(after: digest)
  }

  /// The pair's contribution to the store's hash.
  var mixedHash: UInt64 {
    let mixed = (digest ^ digest >> 32) &* 0x9E37_79B9_7F4A_7C15
    return mixed ^ mixed >> 29
  }
}

extension String.UTF8View {
  /// Extends an FNV-1a hash with these bytes.
  fileprivate func digest(after digest: UInt64) -> UInt64 {
    reduce(digest) { ($0 ^ UInt64($1)) &* 0x100_0000_01B3 }
  }
}
