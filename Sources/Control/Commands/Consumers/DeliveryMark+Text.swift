internal import Messages

extension Delivery {
  var mark: DeliveryMark { DeliveryMark(offset: event?.offset ?? 0, token: token) }
}

extension DeliveryMark {
  /// `OFFSET:TOKEN`.
  var text: String { "\(offset):\(token)" }

  init(text: String) throws(Problem) {
    let parts = text.split(separator: ":", omittingEmptySubsequences: false)
    guard parts.count == 2, let offset = UInt64(parts[0]), let token = UInt64(parts[1]) else {
      throw Problem(
        "'\(Table.cut(text, to: 80))' is no mark",
        hint: "OFFSET:TOKEN, the first word of a line of clusterctl consumer fetch", status: .usage)
    }
    self.init(offset: offset, token: token)
  }

  /// Warns of the marks that an acknowledgement or a rejection came too late for.
  static func warn(unknown marks: [DeliveryMark]) {
    guard !marks.isEmpty else { return }
    let more = marks.count > 5 ? " and \(marks.count - 5) more" : ""
    Terminal.printError(
      "warning: no effect on \(marks.prefix(5).map(\.text).joined(separator: ", "))\(more): "
        + "answered before, or delivered again since")
  }
}
