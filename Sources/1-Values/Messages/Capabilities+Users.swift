extension Capabilities {
  /// The users to display, without numeric IDs. A worker also lists the ID of each named user,
  /// because a job may use either form.
  public var userNames: [String] {
    let names = users.filter { UInt32($0) == nil }
    return names.isEmpty ? users : names
  }
}
