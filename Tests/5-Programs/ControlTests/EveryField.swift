import Messages
import Units

@testable import Control

/// The fields that a request may set, from the descriptors, and a value for each.
enum EveryField {
  /// What no flag and no form offers, and why.
  static let excluded = [
    "target.mode": "one flag sets it with the count; see FlowTextTests",
    "target.count": "one flag sets it with the mode",
    "rate.permits": "one flag sets it with the period; see LimitFlagTests",
    "rate.period": "one flag sets it with the permits",
    "import_record": "only 'clusterctl import' writes it",
    "manual": "every run sets it",
    "force": "an enqueue lacks it; see RequestFlagTests",
    "approval.by": "its flag also removes the whole rule",
    "deduplication.conflict": "its flag also removes the whole rule",
  ]

  static func leaves(of message: (some WireMessage).Type) -> [MessageType.Leaf] {
    // The edition has no effect, and only a hidden flag; see SpellingTests.
    MessageType(message).leaves.filter { leaf in
      leaf.path != "edition" && !excluded.keys.contains(where: leaf.path.isOrIsIn)
    }
  }

  static let time = Instant(seconds: 2_000_000_000)

  /// A value that is no default: as it is typed, and as the API's JSON has it.
  static func sample(for leaf: MessageType.Leaf) -> (text: String, json: JSON) {
    switch leaf.field.kind {
    case .bool: ("true", .bool(true))
    case .number where leaf.path.hasSuffix("_permille"): ("7.5", .number("7500"))
    case .number(let max): ("7", max == .max ? .string("7") : .number("7"))
    case .size: ("7168", .string("7168"))
    case .duration: ("7m", .string("420s"))
    case .time: ("2033-05-18T03:33:20Z", .string("2033-05-18T03:33:20Z"))
    case .json: (#"{"a":7}"#, .object([.init("a", .number("7"))]))
    case .labels: ("a=b", .object([.init("a", .string("b"))]))
    case .numbers: ("7", .array([.number("7")]))
    case .texts where leaf.path == "days": ("12-24", .array([.string("12-24")]))
    case .texts: ("seven", .array([.string("seven")]))
    case .choices(let all): (FieldValue.word(all[2].name), .array([.string(all[2].name)]))
    case .list(SecretReference.typeName):
      ("a=file:B", .array([.object([.init("name", .string("a")), .init("file", .string("B"))])]))
    // With tabs, since the tests split commands at spaces.
    case .list(ExclusionWindow.typeName):
      (
        "@daily\tfor\t7m",
        .array([.object([.init("cron", .string("@daily")), .init("span", .string("420s"))])])
      )
    case .list(PoolClaim.typeName):
      ("a=7", .array([.object([.init("pool", .string("a")), .init("units", .number("7"))])]))
    case .list(FlowStep.typeName):
      ("a=b", .array([.object([.init("name", .string("a")), .init("job", .string("b"))])]))
    case .list(EnqueueRequest.typeName):
      (#"[{"job":"a"}]"#, .array([.object([.init("job", .string("a"))])]))
    case .list:
      ("a=/b", .array([.object([.init("key", .string("a")), .init("pointer", .string("/b"))])]))
    case .choice(let choices):
      (
        choices[leaf.field.name == "backoff" ? 0 : choices.count - 1].name,
        .string(choices[leaf.field.name == "backoff" ? 0 : choices.count - 1].name)
      )
    // A bare word would be read as the name of a host.
    case .text where leaf.path.isOrIsIn("placement"): ("a!=b", .string("a!=b"))
    case .text, .message, .other: ("seven", .string("seven"))
    }
  }

  /// The field in the JSON that the generated code writes, which shares nothing with the flags.
  static func value(at path: String, in message: some WireMessage) throws -> JSON? {
    let words = path.replacing(".", with: "/").split(separator: "_")
    let pointer =
      words[0] + words.dropFirst().map { $0.prefix(1).uppercased() + $0.dropFirst() }.joined()
    return try JSON(parsing: message.json).value(at: "/" + pointer)
  }
}
