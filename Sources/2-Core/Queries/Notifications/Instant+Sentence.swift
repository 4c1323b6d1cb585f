package import Units

extension Instant {
  /// The time as a sentence quotes it, such as `2027-03-01 02:00:07 UTC`.
  package var sentenceText: String {
    "\(description.prefix(10)) \(description.dropLast(8).suffix(8)) UTC"
  }
}
