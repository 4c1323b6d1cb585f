import Messages
import Units

extension HTML {
  /// What a job says of its own history.
  static func retention(_ retention: Retention?) -> HTML {
    func rule(_ name: String, _ rule: Retention.Rule?) -> String? {
      guard let rule else { return nil }
      let bounds = [
        rule.age.flatMap { $0 > .zero ? "for \($0.brief)" : nil },
        rule.count > 0 ? "at most \(rule.count.grouped)" : nil,
        rule.bytes > 0 ? "at most \(ByteCount(rule.bytes))" : nil,
      ].compactMap(\.self)
      return bounds.isEmpty ? nil : "\(name) \(bounds.joined(separator: ", "))"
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
