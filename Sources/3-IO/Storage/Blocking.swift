/// Starts an operation of the log's or the state's threads, and waits for its result. Must not be called
/// on one of those threads, or on an event loop.
public func blocking<Value: Sendable>(
  _ start: (@escaping @Sendable (Result<Value, StorageError>) -> Void) -> Void
) throws(StorageError) -> Value {
  let waiter = Waiter<Result<Value, StorageError>>()
  start { waiter.finish($0) }
  return try waiter.wait().get()
}

/// `@unchecked` is safe because the lock of `condition` guards the value.
private final class Waiter<Value: Sendable>: @unchecked Sendable {
  private let condition = Condition()
  private var value: Value?

  func finish(_ result: Value) {
    condition.lock()
    defer { condition.unlock() }
    value = result
    condition.signal()
  }

  func wait() -> Value {
    condition.lock()
    defer { condition.unlock() }
    while true {
      if let value { return value }
      condition.wait()
    }
  }
}
