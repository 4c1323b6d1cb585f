package import Messages
package import Units

/// Validates `Job.notify`, and the fields that channels have in common with it.
package enum NotifyCheck {
  package static let maxRecipients = 16
  static let maxFailures: UInt32 = 10_000
  package static let maxLimit = TimeSpan.hours(24 * 400)

  static func check(_ policy: NotifyPolicy?, _ field: String) throws(Refusal) {
    guard let policy else { return }
    try check(recipients: policy.to, "\(field).to")
    try check(kinds: policy.on, "\(field).on")
    try LimitCheck.count(policy.afterFailures, "\(field).after_failures", max: maxFailures)
    if policy.once, policy.remindEvery != nil {
      throw .exclusive("\(field).once", other: "remind_every")
    }
    try check(duration: policy.longerThan, "\(field).longer_than", max: maxLimit)
    try check(duration: policy.startWithin, "\(field).start_within", max: maxLimit)
    try check(duration: policy.successWithin, "\(field).success_within", max: maxLimit)
    try check(duration: policy.stoppedFor, "\(field).stopped_for", max: maxLimit)
    try check(duration: policy.remindEvery, "\(field).remind_every", max: maxLimit)
  }

  package static func check(
    list: [String], _ field: String, maxCount: Int, _ refuse: (String, String) -> Refusal?
  ) throws(Refusal) {
    guard list.count <= maxCount else {
      throw .tooMany(field, count: list.count, maximum: maxCount)
    }
    for (index, item) in list.enumerated() {
      if let refusal = refuse(item, "\(field)[\(index)]") { throw refusal }
    }
  }

  package static func check(recipients: [String], _ field: String) throws(Refusal) {
    try check(list: recipients, field, maxCount: maxRecipients) { name, path in
      isAddress(name) || Names.refuse(name, path) == nil
        ? nil : .badName(path, kind: .recipient, name: name.prefix(bytes: 256))
    }
  }

  package static func check(
    kinds: [NotifyPolicy.Kind], _ field: String, through last: NotifyPolicy.Kind = .workerLost
  ) throws(Refusal) {
    guard kinds.count <= 16 else { throw .tooMany(field, count: kinds.count, maximum: 16) }
    for kind in kinds where !(1...last.rawValue).contains(kind.rawValue) {
      throw .unknownValue(field, value: kind.rawValue)
    }
  }

  package static func check(duration: TimeSpan?, _ field: String, max: TimeSpan) throws(Refusal) {
    guard let duration, duration < .seconds(1) || duration > max else { return }
    throw .outOfRange(
      field, value: duration.milliseconds, minimum: 1_000, maximum: max.milliseconds)
  }

  /// Validates the name of a secret. An empty name means that there is no secret.
  package static func check(secret name: String, _ field: String) throws(Refusal) {
    if !name.isEmpty, let refusal = Names.refuse(secret: name, field) { throw refusal }
  }

  package static func refuse(address: String, _ field: String) -> Refusal? {
    isAddress(address) ? nil : .badName(field, kind: .address, name: address.prefix(bytes: 256))
  }

  /// Returns whether the text is an address made of an RFC 5321 dot-string and domain. Such an
  /// address cannot terminate a header or an SMTP command.
  static func isAddress(_ text: String) -> Bool {
    func isDotted(_ part: Substring.UTF8View, marks: String) -> Bool {
      part.split(separator: UInt8(ascii: "."), omittingEmptySubsequences: false).allSatisfy {
        word in
        !word.isEmpty && word.allSatisfy { isAlphanumeric($0) || marks.utf8.contains($0) }
      }
    }
    guard text.utf8.count <= 254 else { return false }
    let parts = text.utf8.split(separator: UInt8(ascii: "@"), omittingEmptySubsequences: false)
    return parts.count == 2 && isDotted(parts[0], marks: "!#$%&'*+-/=?^_`{|}~")
      && isDotted(parts[1], marks: "-")
  }

  private static func isAlphanumeric(_ byte: UInt8) -> Bool {
    (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(byte | 0x20)
      || (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(byte)
  }
}

extension NotifyPolicy {
  package var startLimit: TimeSpan { startWithin ?? .minutes(15) }
}
