package import Messages
import Units

/// The job fields for deduplication and approval.
extension FieldTable<Job> {
  static let requestRules = deduplication + approval

  private static let maxApprovalWait = TimeSpan.hours(24 * 366)

  private static let deduplication: [JobField] = [
    row("deduplication", \.deduplication, "deduplication", .object(.deduplication)),
    row(
      "deduplication.conflict", \.deduplication.orEmpty.conflict, "deduplication/conflict", .choice),
    row(
      "deduplication.key_pointer", \.deduplication.orEmpty.keyPointer, "deduplication/keyPointer",
      .text(max: IndexedLabelValidation.maxPointer), check: IndexedLabelValidation.check(pointer:_:)
    ),
    dedupWindow, dedupKey,
  ]

  private static var dedupKey: JobField {
    var field = row(
      "deduplication.key", \.deduplication.orEmpty.key, "deduplication/key",
      .text(max: Deduplication.maxKey), since: .v13)
    field.check = { job, field throws(Refusal) in try job.deduplication?.checkKey(field) }
    return field
  }

  private static var dedupWindow: JobField {
    var field = row(
      "deduplication.window", \.deduplication.orEmpty.window, "deduplication/window",
      .duration(max: Deduplication.maxWindow))
    field.check = { job, field throws(Refusal) in try job.deduplication?.checkWindow(field) }
    return field
  }

  private static let approval: [JobField] = [
    row("approval", \.approval, "approval", .object(.approval)),
    row("approval.by", \.approval.orEmpty.by, "approval/by", .approver) {
      role, field throws(Refusal) in
      guard role == .unspecified || role == .operator || role == .admin else {
        throw .unknownMember(field, allowed: ["operator", "admin"])
      }
    },
    row("approval.not_self", \.approval.orEmpty.notSelf, "approval/notSelf", .flag),
    row(
      "approval.expires_after", \.approval.orEmpty.expiresAfter, "approval/expiresAfter",
      .duration(max: maxApprovalWait)
    ) { value, field throws(Refusal) in _ = try Bounds.check(span: value, field, maxApprovalWait) },
    row("approval.approvers", \.approval.orEmpty.approvers, "approval/approvers", .texts) {
      names, field throws(Refusal) in
      guard names.count <= Bounds.maxAccessItems else {
        throw .tooMany(field, count: names.count, maximum: Bounds.maxAccessItems)
      }
      for name in names {
        try Bounds.check(text: name, field, 256)
        let isGroup = name.utf8.starts(with: "group:".utf8) && name != "group:"
        guard isGroup || ExternalPrincipal(name) != nil || Names.refuse(name, field) == nil else {
          throw .badName(field, kind: .externalPrincipal, name: name)
        }
      }
    },
    row("approval.not_editor", \.approval.orEmpty.notEditor, "approval/notEditor", .flag),
  ]
}

extension ManifestValue<Access.Role> {
  fileprivate static var approver: Self {
    let words = ["operator", "admin"]
    return Self(kind: .choice(words)) { object, key throws(Refusal) in
      switch try object.string(key) {
      case nil: return nil
      case "operator"?, "OPERATOR"?: return .operator
      case "admin"?, "ADMIN"?: return .admin
      default: throw .unknownMember(object.field(key), allowed: words)
      }
    }
  }
}

extension Manifest {
  /// Fills in the defaults for approval and deduplication, because an empty message would mean that
  /// the job has no such rule.
  static func completeRequestRules(of job: inout Job, _ item: ManifestObject) throws(Refusal) {
    if item.gives("approval"), job.approval.orEmpty.by == .unspecified {
      job.approval.orEmpty.by = .operator
    }
    guard item.gives("deduplication") else { return }
    if item.gives("coalesce"), try item.flag("coalesce") == true {
      throw .exclusive(item.field("deduplication"), other: "coalesce")
    }
    if job.deduplication.orEmpty.conflict == .unspecified {
      job.deduplication.orEmpty.conflict = .keep
    }
  }
}

extension Deduplication {
  static let maxWindow = TimeSpan.hours(24 * 31)
  static let maxKey = 256

  package var hasWindow: Bool { conflict == .throttle || conflict == .debounce }

  package func checkKey(_ field: String) throws(Refusal) {
    try Bounds.check(text: key, field, Self.maxKey)
    if !key.isEmpty, !keyPointer.isEmpty { throw .exclusive(field, other: "key_pointer") }
  }

  package func checkWindow(_ field: String) throws(Refusal) {
    let duration = try Bounds.check(span: window, field, Self.maxWindow)
    if hasWindow, duration == nil { throw .required(field) }
    if !hasWindow, duration != nil { throw .meaningless(field) }
  }
}
