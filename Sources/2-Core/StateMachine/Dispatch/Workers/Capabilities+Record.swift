import Definitions
import Messages
import Units

extension Capabilities {
  /// Checks the size limits. Names that this build does not know are accepted, because a worker may
  /// be newer than its cluster.
  func check(_ path: String) throws(Refusal) {
    let lists = [
      ("runtimes", runtimes, 32, 64), ("features", features, 64, 64), ("users", users, 256, 256),
    ]
    for (field, names, maxCount, maxBytes) in lists {
      guard names.count <= maxCount else {
        throw .tooMany("\(path).\(field)", count: names.count, maximum: maxCount)
      }
      for (index, name) in names.enumerated() {
        try Bounds.check(text: name, "\(path).\(field)[\(index)]", maxBytes)
      }
    }
    try Bounds.check(text: bootId, "\(path).boot_id", 256)
  }

  /// Writes the capabilities at the end of a session's record. Trailing parts that are not set are
  /// omitted.
  func write(to record: inout RecordWriter) {
    guard self != Capabilities() else { return }
    record.texts(runtimes)
    guard self != Capabilities(runtimes: runtimes) else { return }
    record.texts(features)
    record.texts(users)
    record.text(bootId)
    record.flag(bootTime != nil)
    if let bootTime { record.time(bootTime) }
  }

  init(from record: inout RecordReader) {
    self.init(runtimes: record.isAtEnd ? [] : record.texts())
    guard !record.isAtEnd else { return }
    features = record.texts()
    users = record.texts()
    bootId = record.text()
    if record.flag() { bootTime = record.time() }
  }
}
