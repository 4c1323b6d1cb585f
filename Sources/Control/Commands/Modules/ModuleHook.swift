internal import ArgumentParser
internal import Messages
internal import Sealing
internal import Units

struct ModuleHook: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "hook", abstract: "Call a route of a module, which publishes the route's event.",
    discussion: """
      It does the same as POST /api/v1/modules/MODULE/hooks/ROUTE.

      Examples:
        clusterctl module hook datacenter alerts --payload @alert.json --dry-run
        clusterctl module hook deploys done --payload '{"build":412}' --idempotency-key build-412
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "Its name.", completion: Completion.modules) var module: String
  @Argument(help: "One of the routes in its manifest.", completion: Completion.routes)
  var route: String
  @Option(help: .init("JSON, @file, or @- for standard input.", valueName: "json")) var payload = ""
  @Option(help: "The event's key, instead of the one that the route takes from the payload.")
  var key = ""
  @Option(help: .init("A repeat with this key publishes nothing more.", valueName: "key"))
  var idempotencyKey: String?
  @Option(
    help: .init("Sign the call with the value in this file.", valueName: "file"),
    completion: .file())
  var signWith: String?
  @Option(help: .init("The route's header for the signature.", valueName: "name"))
  var signatureHeader = HookSignature.defaultHeader
  @Flag(help: "Check the call, and publish nothing.") var dryRun = false

  func run(on cluster: Cluster) async throws {
    let request = CallHookRequest(
      module: module, route: route, payload: try Payload.read(payload == "-" ? "@-" : payload),
      key: key, validateOnly: dryRun)
    var metadata: [String: String] = [:]
    if let signWith {
      guard HookSignature.isHeader(signatureHeader) else {
        throw Problem("--signature-header is not the name of a header", status: .usage)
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
