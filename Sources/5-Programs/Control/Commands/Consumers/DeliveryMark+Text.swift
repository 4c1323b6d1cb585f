internal import Messages

extension Delivery {
  var mark: DeliveryMark { DeliveryMark(offset: event?.offset ?? 0, token: token) }
}

extension DeliveryMark {
  /// The mark as `OFFSET:TOKEN`.
  var text: String { "\(offset):\(token)" }

  init(text: String) throws(Problem) {
    let parts = text.split(separator: ":", omittingEmptySubsequences: false)
    guard parts.count == 2, let offset = UInt64(parts[0]), let token = UInt64(parts[1]) else {
      throw Problem(
        "invalid delivery mark '\(Table.cut(text, to: 80))'",
        hint:
          "use OFFSET:TOKEN, the first word of each line that 'clusterctl consumer fetch' prints",
        status: .usage)
    }
    self.init(offset: offset, token: token)
  }

  /// Warns about marks that were sent too late.
  static func warn(
    unknown marks: [DeliveryMark],
    because reason: String = "already acknowledged, rejected or delivered again"
  ) {
    guard !marks.isEmpty else { return }
    let more = marks.count > 5 ? " and \(marks.count - 5) more" : ""
    Terminal.printError(
      """
      warning: ignored \(marks.prefix(5).map(\.text).joined(separator: ", "))\(more): \(reason)
      """)
  }
}
