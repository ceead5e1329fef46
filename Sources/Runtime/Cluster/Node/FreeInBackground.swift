import Dispatch
import Synchronization

/// Releases a value on another thread. Freeing a million objects takes longer than a heartbeat interval.
func freeInBackground<Value: Sendable>(_ value: consuming Value) {
  let reference = Mutex<Value?>(value)
  DispatchQueue.global().async { reference.withLock { $0 = nil } }
}
