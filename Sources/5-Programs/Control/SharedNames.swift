package import ArgumentParser

/// The names of flags that several commands share. The help shows only the first long name.
extension NameSpecification {
  static var limit: Self { [.customShort("n"), .customLong("limit")] }
  static var count: Self { [.customShort("n"), .customLong("count"), .customLong("limit")] }
  package static var note: Self { [.customLong("note"), .customLong("reason")] }
  static var reason: Self { [.customLong("reason"), .customLong("note")] }
  package static var zone: Self {
    [.customLong("zone"), .customLong("timezone"), .customLong("tz")]
  }
}
