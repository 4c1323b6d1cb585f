internal import ArgumentParser
internal import Messages
internal import Sealing
internal import Units

struct ModuleHook: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "hook", abstract: "Call one of a module's webhook routes.",
    discussion: """
      Publishes the route's event, exactly as a POST to /api/v1/modules/MODULE/hooks/ROUTE does.

      Examples:
        clusterctl module hook datacenter alerts --payload @alert.json --dry-run
        clusterctl module hook deploys done --payload '{"build":412}' \\
          --idempotency-key build-412
      """)
  private static let schemes = "hmac, gitlab-token, standard-webhooks, stripe, slack or svix"

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name of the module.", completion: Completion.modules) var module: String
  @Argument(help: "The name of a route in the module's manifest.", completion: Completion.routes)
  var route: String
  @Option(help: .init("The payload: JSON, @FILE, or @- for standard input.", valueName: "json"))
  var payload = ""
  @Option(help: "The event's key. Overrides the key that the route takes from the payload.")
  var key = ""
  @Option(
    help: .init(
      "Publish the event only once, even if the call is repeated with this key.", valueName: "key"))
  var idempotencyKey: String?
  @Option(
    help: .init("Sign the call with the secret in this file.", valueName: "file"),
    completion: .file())
  var signWith: String?
  @Option(
    help: .init("The HTTP header in which the route expects the signature.", valueName: "name"))
  var signatureHeader = HookSignature.defaultHeader
  @Option(
    help: .init(
      "The route's signature scheme: \(schemes).", valueName: "scheme")
  )
  var signatureScheme = "hmac"
  @Option(
    help: .init("The HTTP header in which the route expects a signed time.", valueName: "name"))
  var timestampHeader: String?
  @Option(help: .init("A header of the call. Can be repeated.", valueName: "name=value"))
  var header: [String] = []
  @Flag(help: "Validate the call without publishing the event.") var dryRun = false

  private static func header(from text: String) throws -> Label {
    let parts = text.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
    guard parts.count == 2, HookSignature.isHeader(String(parts[0])) else {
      throw Problem("invalid --header: use NAME=VALUE, such as X-GitHub-Event=push", status: .usage)
    }
    return Label(String(parts[0]), String(parts[1]))
  }

  private func scheme() throws -> HookScheme {
    switch signatureScheme {
    case "hmac": return .hmac(header: signatureHeader, timestampHeader: timestampHeader ?? "")
    case "gitlab-token": return .gitLabToken
    case "standard-webhooks": return .standardWebhooks
    case "stripe": return .stripe
    case "slack": return .slack
    case "svix": return .svix
    default:
      throw Problem(
        "invalid --signature-scheme '\(signatureScheme)': use \(ModuleHook.schemes)",
        status: .usage)
    }
  }

  func run(on cluster: Cluster) async throws {
    var request = CallHookRequest(
      module: module, route: route, payload: try Payload.read(payload == "-" ? "@-" : payload),
      key: key, validateOnly: dryRun)
    request.headers = try header.map(ModuleHook.header(from:))
    var metadata: [String: String] = [:]
    if let signWith {
      guard HookSignature.isHeader(signatureHeader) else {
        throw Problem(
          "the value of --signature-header is not a valid HTTP header name", status: .usage)
      }
      var signed = HookHeaders()
      // The signature covers a message ID, and the node would join two copies of its header.
      let ids = [HookHeaders.standardID, HookHeaders.svixID]
      for one in request.headers where ids.contains(one.key.lowercased()) {
        signed.add(one.key, one.value)
      }
      request.headers.removeAll { signed[$0.key] != nil }
      try scheme().sign(
        request.payload, &signed, secret: SecretInput.read(signWith), now: TimeText.now())
      metadata[HookHeaders.metadataKey] = signed.metadata
      metadata[HookSignature.metadataKey] = HookSignature.inHeaders
    } else if signatureScheme != "hmac" || timestampHeader != nil {
      throw Problem(
        "--signature-scheme and --timestamp-header have no effect without --sign-with",
        status: .usage)
    }
    let answer: PublishEventsResponse = try await cluster.write(
      Methods.ModuleService.callHook, request, key: dryRun ? nil : idempotencyKey,
      metadata: metadata)
    Printer(format: cluster.output).object(answer, name: answer.items.first?.id ?? "") {
      dryRun
        ? ["the event of \(module)/\(route) would be published"]
        : answer.items.map { EventText.published($0.id, $0) }
    }
  }
}
