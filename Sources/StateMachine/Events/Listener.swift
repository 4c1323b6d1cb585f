public import Units

/// A handler of a module that an event starts.
public struct Listener: Sendable, Hashable {
  /// `vm.created`, `vm.*` (one part) or `vm.**` (one or more).
  public var pattern: String
  /// The job that runs the handler. Its id identifies the listener in chains.
  public var job: RecordID

  public init(pattern: String, job: RecordID) {
    self.pattern = pattern
    self.job = job
  }
}
