import Messages
import Units

extension HTML {
  /// Describes a job's own retention rules.
  static func retention(_ retention: Retention?) -> HTML {
    func rule(_ name: String, _ rule: Retention.Rule?) -> String? {
      rule?.words.map { "\(name) \($0)" }
    }
    let parts = [
      rule("completed", retention?.completed), rule("failed", retention?.failed),
      rule("cancelled", retention?.cancelled),
      retention?.keepLast.map {
        $0 == 0 ? "no minimum number is kept" : "the latest \($0) of each outcome are always kept"
      },
    ].compactMap(\.self)
    return parts.isEmpty
      ? .muted("cluster default") : .text(parts.joined(separator: "; "))
  }
}

extension Retention.Rule {
  /// The rule in words, or nil if it sets no limit.
  var words: String? {
    let bounds = [
      age.flatMap { $0 > .zero ? "for \($0.brief)" : nil },
      count > 0 ? "at most \(count.grouped)" : nil, bytes > 0 ? "at most \(ByteCount(bytes))" : nil,
    ].compactMap(\.self)
    return bounds.isEmpty ? nil : bounds.joined(separator: ", ")
  }
}
