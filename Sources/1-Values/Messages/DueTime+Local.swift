public import Units

extension Instant {
  /// Formats the time in RFC 3339 with an offset from UTC, so that its date is the local one.
  public func description(withOffset offset: TimeSpan) -> String {
    let minutes = offset.microseconds / 60_000_000
    guard minutes != 0 else { return description }
    func digits(_ value: UInt64) -> String { value < 10 ? "0\(value)" : "\(value)" }
    let zone =
      "\(minutes < 0 ? "-" : "+")\(digits(minutes.magnitude / 60)):\(digits(minutes.magnitude % 60))"
    return (self + .minutes(minutes)).description.dropLast() + zone
  }
}

extension DueTime {
  /// The scheduled time with its schedule's offset, as in `CARILLON_DUE`.
  public var localText: String? { dueTime?.description(withOffset: utcOffset ?? .zero) }
}
