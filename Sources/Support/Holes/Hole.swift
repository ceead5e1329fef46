#if !hasFeature(Embedded)
  import Synchronization
#endif

/// A part of a lab that is still to be written. It does nothing but record that a run reached it.
///
/// - Parameter name: the lesson and the number of the hole, as in `1.3`.
public func hole(_ name: String) { Holes.reach(name) }

/// A part of a lab that is still to be written, with a harmless value to go on with.
public func hole<Value>(_ name: String, _ harmless: Value) -> Value {
  hole(name)
  return harmless
}

/// The holes that runs of this process reached.
public enum Holes {
  /// The holes reached so far, the lowest number first.
  public static var reached: [String] {
    names.sorted { numbers(in: $0).lexicographicallyPrecedes(numbers(in: $1)) }
  }

  private static func numbers(in name: String) -> [Int] {
    name.split(separator: ".").compactMap { Int($0) }
  }

  #if hasFeature(Embedded)
    // A page has one thread.
    nonisolated(unsafe) private static var names: Set<String> = []

    fileprivate static func reach(_ name: String) { names.insert(name) }

    /// Forgets the holes reached so far.
    public static func forget() { names = [] }
  #else
    private static let all = Mutex<Set<String>>([])
    private static var names: Set<String> { all.withLock { $0 } }

    fileprivate static func reach(_ name: String) { all.withLock { _ = $0.insert(name) } }

    /// Forgets the holes reached so far.
    public static func forget() { all.withLock { $0 = [] } }
  #endif
}
