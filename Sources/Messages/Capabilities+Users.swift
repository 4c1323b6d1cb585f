extension Capabilities {
  /// The users to show to people. A worker also lists the ID of each user that it names, because a job
  /// may use either.
  public var userNames: [String] {
    let names = users.filter { UInt32($0) == nil }
    return names.isEmpty ? users : names
  }
}
