/// A command of a JSON script: its name, its fields, and the equivalent command of a text script.
struct ScriptCommand: Sendable {
  struct Field: Sendable {
    enum Kind: Sendable {
      case number(UInt64)
      case numbers
      case flag
      case choice([String])

      var text: String {
        switch self {
        case .number(let maximum): "a whole number up to \(maximum)"
        case .numbers: "an array of whole numbers"
        case .flag: "true or false"
        case .choice(let words): "one of " + words.joined(separator: ", ")
        }
      }
    }
    var name: String
    var kind: Kind
    var isRequired: Bool
  }

  var name: String
  var fields: [Field]
  var words: @Sendable (ScriptFields) -> [String]

  private static func number(_ name: String, _ maximum: UInt64 = .max >> 1, needed: Bool = true)
    -> Field
  {
    Field(name: name, kind: .number(maximum), isRequired: needed)
  }

  private static func list(_ name: String, needed: Bool = true) -> Field {
    Field(name: name, kind: .numbers, isRequired: needed)
  }

  private static let node = number("node")
  private static let link = [
    number("from", needed: false), number("to", needed: false), number("place", needed: false),
  ]
  private static let limits = [
    "appendEntries", "inflightMessages", "uncommittedBytes", "electionJitter",
  ]

  private static func simple(_ name: String, _ word: String? = nil) -> ScriptCommand {
    ScriptCommand(name: name, fields: [node]) { [word ?? name] + $0.node("node") }
  }

  static let all: [ScriptCommand] = [
    ScriptCommand(
      name: "add", fields: [number("voters", 15), number("strangers", 15, needed: false)]
    ) { fields in
      let voters = fields.number("voters") ?? 1
      return ["cluster", "\(voters)", "of", "\(voters + (fields.number("strangers") ?? 0))"]
    },
    ScriptCommand(
      name: "limit",
      fields: [
        Field(name: "name", kind: .choice(limits), isRequired: true), number("value", 1 << 40),
      ]
    ) { ["limit"] + $0.words("name") + $0.words("value") },
    ScriptCommand(name: "log", fields: [node, list("terms")]) {
      ["log"] + $0.node("node") + $0.words("terms")
    },
    ScriptCommand(name: "term", fields: [node, number("term", 1 << 40)]) {
      ["term"] + $0.node("node") + $0.words("term")
    },
    ScriptCommand(name: "damage", fields: [node, list("entries")]) {
      ["damage"] + $0.node("node") + $0.words("entries")
    },
    ScriptCommand(name: "forget", fields: [node, number("entry")]) {
      ["forget"] + $0.node("node") + $0.words("entry")
    },
    ScriptCommand(name: "start", fields: []) { _ in ["start"] },
    simple("campaign", "fire"),
    simple("timeout", "ring"),
    ScriptCommand(
      name: "wait",
      fields: [
        number("milliseconds", 600_000), Field(name: "deliver", kind: .flag, isRequired: false),
      ]
    ) {
      ["wait"] + $0.words("milliseconds") + ($0.number("deliver") == 0 ? ["undelivered"] : [])
    },
    ScriptCommand(name: "deliver", fields: link + [number("count", 1 << 20, needed: false)]) {
      ["deliver"] + $0.words("count") + $0.link
    },
    ScriptCommand(name: "drop", fields: link) { ["drop"] + $0.link },
    ScriptCommand(name: "duplicate", fields: [number("place")]) { ["double"] + $0.link },
    ScriptCommand(name: "cut", fields: [number("from"), number("to")]) { ["cut"] + $0.link },
    ScriptCommand(name: "heal", fields: []) { _ in ["heal"] },
    ScriptCommand(name: "network", fields: []) { _ in ["network"] },
    ScriptCommand(
      name: "propose",
      fields: [
        node, number("count", 10_000, needed: false), number("size", 1 << 24, needed: false),
      ]
    ) {
      ["propose"] + $0.node("node") + ["\($0.number("count") ?? 1)", "of"]
        + ["\($0.number("size") ?? 8)"]
    },
    simple("read"),
    ScriptCommand(
      name: "change",
      fields: [
        node, list("voters"), list("learners", needed: false), list("promoted", needed: false),
        number("based_on", needed: false),
      ]
    ) { fields in
      ["change"] + fields.node("node")
        + (fields.number("based_on").map { ["on", "\($0)"] } ?? []) + ["voters"]
        + fields.node("voters") + ["learners"] + fields.node("learners")
        + fields.node("promoted").map { $0 + "+" }
    },
    ScriptCommand(name: "transfer", fields: [node, number("to", needed: false)]) {
      ["transfer"] + $0.node("node") + $0.node("to")
    },
    ScriptCommand(name: "suspect", fields: [node, number("of")]) {
      ["lose"] + $0.node("node") + $0.node("of")
    },
    ScriptCommand(name: "stalled", fields: [node, number("milliseconds", 600_000)]) {
      ["stall"] + $0.node("node") + $0.words("milliseconds")
    },
    simple("hold"),
    ScriptCommand(name: "durable", fields: [node, number("count", 1 << 20, needed: false)]) {
      ["sync"] + $0.node("node") + $0.words("count")
    },
    ScriptCommand(name: "compact", fields: [node, number("index")]) {
      ["compact"] + $0.node("node") + $0.words("index")
    },
    ScriptCommand(name: "snapshot", fields: [number("from"), number("to")]) {
      ["snapshot"] + $0.node("from") + $0.node("to")
    },
    ScriptCommand(name: "repair", fields: [node, list("entries")]) {
      ["repair"] + $0.node("node") + $0.words("entries")
    },
    ScriptCommand(name: "crash", fields: [node, number("keep", 1 << 20, needed: false)]) {
      ["crash"] + $0.node("node") + $0.words("keep")
    },
    simple("restart"),
    simple("wipe"),
    ScriptCommand(name: "status", fields: []) { _ in ["status"] },
  ]
}
