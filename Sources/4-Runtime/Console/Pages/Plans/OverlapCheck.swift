import Messages
import Units

/// Keeps a form from starting a run beside one that it should not overlap, unless the user asks for that.
struct OverlapCheck: Sendable {
  static let field = Field("anyway", "Run even though another run is in progress", .checkbox)

  private var overlaps: Bool

  init(_ request: PreviewRunRequest, _ context: RequestContext) async throws {
    let warning = await context.situation(of: request).codedWarnings.first {
      $0.code == .runOverlaps
    }
    overlaps = warning != nil
    // If a form is submitted twice, the run in progress is its own, and the node returns that again.
    guard context.purpose == .submit, warning?.subjects.count == 1,
      context.input.value(FormValues.fingerprintName(Self.field.name)) == nil,
      let other = try await context.executionIfStored(warning?.subjects.first)
    else { return }
    let isRecent = context.now - (other.createTime ?? .epoch) < .minutes(1)
    overlaps = !(isRecent && other.origin == .manual && other.creator == context.identity.principal)
  }

  var fields: [Field] { overlaps ? [Self.field] : [] }

  func check(_ values: FormValues) throws(Failure) {
    guard overlaps, !values.flag(Self.field.name) else { return }
    throw .field(
      Self.field.name, .fieldInvalid,
      "nothing was started: wait until the other run has ended, or tick this box")
  }
}
