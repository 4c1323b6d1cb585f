/// Callbacks for changes of `Node.isServing` and `Node.leaderID`, in the order of registration.
struct Listeners {
  private(set) var all: [(id: UInt64, body: () -> Void)] = []
  private var last: UInt64 = 0

  mutating func add(_ body: @escaping () -> Void) -> ListenerID {
    last += 1
    all.append((last, body))
    return ListenerID(rawValue: last)
  }

  mutating func remove(_ id: ListenerID) { all.removeAll { $0.id == id.rawValue } }
}

extension Node {
  /// Calls `body` on the loop whenever `isServing`, `leaderID` or `progressProblem` may have changed.
  /// Pass the result to `removeListener`.
  @discardableResult
  public func onChange(_ body: @escaping () -> Void) -> ListenerID { listeners.add(body) }

  public func removeListener(_ id: ListenerID) { listeners.remove(id) }

  func notifyListeners() { for listener in listeners.all { listener.body() } }
}
