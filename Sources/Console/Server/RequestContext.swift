import Client
import Gateway
import Messages
import Synchronization
import Units

/// One request of somebody who is let in.
struct RequestContext: Sendable {
  enum Purpose: Sendable {
    case view
    /// An open page asks for its content again.
    case refresh
    /// A form comes back to be shown with what follows from its input.
    case preview
    case submit
  }

  var here: Link
  /// What stood at the `*` of the route.
  var names: [String] = []
  /// The query, and the fields of a posted form.
  var input: Parameters
  var purpose = Purpose.view
  var identity = WhoAmIResponse()
  var node: NodeCaller
  /// The module that lists are limited to; empty for all.
  var module = ""
  var now = Instant.now
  let warnings = WriteWarnings()
  /// Asks the members how they are, or shares a recent answer.
  var status: @Sendable () async throws -> ClusterStatus = { ClusterStatus() }

  var name: String { names.first ?? "" }

  /// The filter term for the chosen module; empty for all.
  var moduleTerm: String { FilterText.term("module", module) }

  @inline(never) @_semantics("optimize.sil.specialize.generic.never")
  func read<Answer: WireMessage>(_ method: Messages.Method, _ request: some WireMessage)
    async throws -> Answer
  {
    try await node.read(method, request)
  }

  /// For the lesser parts of a page: nil if the record is gone, the visitor may not see it, or the
  /// cluster does not serve the method yet.
  @inline(never) @_semantics("optimize.sil.specialize.generic.never")
  func readIfServed<Answer: WireMessage>(_ method: Messages.Method, _ request: some WireMessage)
    async throws -> Answer?
  {
    do {
      return try await node.read(method, request) as Answer
    } catch let problem as HTTPProblem
      where [.notFound, .permissionDenied, .unimplemented].contains(problem.failure.code)
    {
      return nil
    }
  }

  @inline(never) @_semantics("optimize.sil.specialize.generic.never")
  func write<Answer: WireMessage>(_ method: Messages.Method, _ request: some WireMessage)
    async throws -> Answer
  {
    let answer: Answer = try await node.write(
      method, request, form: purpose == .submit ? input[Form.keyName] : "")
    warnings.add(answer.answerWarnings)
    return answer
  }

  /// A write whose answer says nothing new, but for its warnings.
  func perform(_ method: Messages.Method, _ request: some WireMessage) async throws {
    let type = Registry.messages.first { $0.typeName == method.response } ?? Empty.self
    try await perform(method, request, answeredBy: type)
  }

  private func perform<Answer: WireMessage>(
    _ method: Messages.Method, _ request: some WireMessage, answeredBy: Answer.Type
  ) async throws {
    let _: Answer = try await write(method, request)
  }
}

/// The warnings in the answers to a request's writes. The next page shows them after its notice.
final class WriteWarnings: Sendable {
  private let all = Mutex<[String]>([])

  /// The notice travels in a cookie, which has 4 KiB at most after its encoding.
  private static let maxBytes = 900

  func add(_ warnings: [String]) { all.withLock { $0 += warnings } }

  func added(to notice: String) -> String {
    let text = all.withLock { $0.map { " Warning: \($0)." }.joined() }
    let shown = text.prefix(bytes: WriteWarnings.maxBytes)
    return notice + shown + (shown.utf8.count < text.utf8.count ? "…" : "")
  }
}
