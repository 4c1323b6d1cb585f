import Client
import Gateway
import Messages
import Synchronization
import Units

/// One request from an authenticated user.
struct RequestContext: Sendable {
  enum Purpose: Sendable {
    case view
    /// An open page is refreshing its content.
    case refresh
    /// A form was posted to be shown again with a preview.
    case preview
    case submit
  }

  var here: Link
  /// The path segments that matched a `*` in the route.
  var names: [String] = []
  /// The query, and the fields of a posted form.
  var input: Parameters
  var purpose = Purpose.view
  var identity = WhoAmIResponse()
  var node: NodeCaller
  /// The module that lists are limited to, or empty for all modules.
  var module = ""
  var now = Instant.now
  let warnings = WriteWarnings()
  /// Returns the status of the cluster's members, possibly from a recent shared response.
  var status: @Sendable () async throws -> ClusterStatus = { ClusterStatus() }

  var name: String { names.first ?? "" }

  /// The filter term for the selected module, or empty for all modules.
  var moduleTerm: String { FilterText.term("module", module) }

  @inline(never) @_semantics("optimize.sil.specialize.generic.never")
  func read<Answer: WireMessage>(_ method: Messages.Method, _ request: some WireMessage)
    async throws -> Answer
  {
    try await node.read(method, request)
  }

  /// Reads optional content. Returns nil if the record does not exist, the user may not see it, or
  /// the cluster does not support the method yet.
  @inline(never) @_semantics("optimize.sil.specialize.generic.never")
  func readIfServed<Answer: WireMessage>(_ method: Messages.Method, _ request: some WireMessage)
    async throws -> Answer?
  {
    // Each denied call becomes an audit event, which would make a runner's normal use look suspicious.
    if isOnlyRunner, method.role == .viewer, !method.admitsRunners { return nil }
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

  /// Performs a write and ignores the response, except for its warnings.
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

/// The warnings from a request's writes. The next page shows them after its confirmation.
final class WriteWarnings: Sendable {
  private let all = Mutex<[String]>([])

  func add(_ warnings: [String]) { all.withLock { $0 += warnings } }

  /// Returns the confirmation with one line for each warning, short enough for a cookie.
  func added(to notice: String) -> String {
    let text = ([notice] + all.withLock { $0 }).joined(separator: "\n")
    return text.utf8.count > 590 ? text.prefix(bytes: 590) + "…" : text
  }

  /// Renders the result of `added`, without the warnings that the page shows itself.
  static func html(_ text: String, above page: Page) -> HTML {
    let lines = text.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
    let warnings = lines.dropFirst().filter {
      !page.content.bytes.contains(HTML.text(DisplayName.problem($0)).bytes)
    }.map { HTML.advice(DisplayName.message($0)) }
    return .text(lines[0]) + HTML(warnings.map { "<p>Warning: \($0).</p>" })
  }
}
