extension LogLine {
  /// The label before a line of a joint log, such as `web1/upgrade (attempt 2)`. It is empty for the
  /// execution's own lines.
  package var source: String {
    part.isEmpty || attempt <= 1 ? part : "\(part) (attempt \(attempt))"
  }
}
