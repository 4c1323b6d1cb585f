import Messages
import Units

extension HTML {
  /// What a job says of its own history.
  static func retention(_ retention: Retention?) -> HTML {
    func rule(_ name: String, _ rule: Retention.Rule?) -> String? {
      rule?.words.map { "\(name) \($0)" }
    }
    let parts = [
      rule("completed", retention?.completed), rule("failed", retention?.failed),
      rule("cancelled", retention?.cancelled),
      retention?.keepLast.map {
        $0 == 0 ? "no last runs stay" : "the last \($0) of each outcome stay"
      },
    ].compactMap(\.self)
    return parts.isEmpty
      ? .muted("as in the cluster's settings") : .text(parts.joined(separator: "; "))
  }
}

extension Retention.Rule {
  /// Nil if it has no bound.
  var words: String? {
    let bounds = [
      age.flatMap { $0 > .zero ? "for \($0.brief)" : nil },
      count > 0 ? "at most \(count.grouped)" : nil, bytes > 0 ? "at most \(ByteCount(bytes))" : nil,
    ].compactMap(\.self)
    return bounds.isEmpty ? nil : bounds.joined(separator: ", ")
  }
}
