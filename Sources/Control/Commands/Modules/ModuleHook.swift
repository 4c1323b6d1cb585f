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
  @Flag(help: "Validate the call without publishing the event.") var dryRun = false

  func run(on cluster: Cluster) async throws {
    let request = CallHookRequest(
      module: module, route: route, payload: try Payload.read(payload == "-" ? "@-" : payload),
      key: key, validateOnly: dryRun)
    var metadata: [String: String] = [:]
    if let signWith {
      guard HookSignature.isHeader(signatureHeader) else {
        throw Problem(
          "the value of --signature-header is not a valid HTTP header name", status: .usage)
      }
      let signature = HookSignature(
        header: signatureHeader, of: request.payload, secret: try SecretInput.read(signWith))
      metadata[HookSignature.metadataKey] = HookSignature.metadata([signature])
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
