import Messages

/// Generates names for listeners that have none in the manifest.
extension Manifest {
  /// A listener keeps its name from `old`, and with it its job and any settings that an operator
  /// gave that job. A new listener is named after its handler or, if that name is taken, after its
  /// handler and event.
  mutating func nameListeners(since old: [Manifest.Subscription]) {
    var taken = Set(handlers.map(\.definition.name) + subscriptions.map(\.definition.name))
    func isFree(_ name: String) -> Bool {
      !taken.contains(name) && Names.refuse(job: name, "") == nil
    }
    func assign(_ name: String, _ index: Int) {
      taken.insert(name)
      subscriptions[index].definition.rename(to: name)
    }
    let unnamed = subscriptions.indices.filter { subscriptions[$0].definition.name.isEmpty }
    for index in unnamed where version.follows(settled: .suspendedJobs) {
      let listener = subscriptions[index]
      let known = old.first {
        $0.pattern == listener.pattern && $0.definition.handler == listener.definition.handler
          && isFree($0.definition.name)
      }
      if let known { assign(known.definition.name, index) }
    }
    for index in unnamed where subscriptions[index].definition.name.isEmpty {
      let listener = subscriptions[index]
      let handler = listener.definition.handler
      let base = Manifest.baseName(handler)
      var names = [base, "\(base)-\(Manifest.words(of: listener.pattern))"]
      if !version.follows(settled: .suspendedJobs) { names.removeLast() }
      // If the same listener is repeated many times, even the last name is taken, and
      // `refuseDuplicateNames` rejects the manifest.
      assign(
        names.first(where: isFree)
          ?? Manifest.listenerName(module: name, pattern: listener.pattern, handler: handler), index
      )
    }
  }

  /// Turns an event pattern into part of a name: `vm.*` becomes `vm-any`.
  private static func words(of pattern: String) -> String {
    pattern.lowercased().split { $0 == "." || $0 == ":" }
      .map { $0 == "*" ? "any" : $0 == "**" ? "all" : String($0) }.joined(separator: "-")
  }
}

extension JobDefinition {
  fileprivate mutating func rename(to name: String) {
    self.name = name
    // The manifest parser encoded this message, so decoding is not expected to fail.
    guard var job = try? Job(decoding: resource[...]) else { return }
    job.name = name
    resource = job.encoded()
  }
}
