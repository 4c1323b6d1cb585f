import ArgumentParser

/// The tracing flags, shared by nodes and workers.
struct TraceFlags: ParsableArguments {
  @Option(
    help: ArgumentHelp(
      "Send traces to this OTLP/HTTP collector, such as http://127.0.0.1:4318.",
      valueName: "url"))
  var tracesEndpoint: String?

  @Option(
    help: ArgumentHelp(
      "The fraction of new traces to record, from 0 to 1 (default: 1).", valueName: "ratio"))
  var tracesSample: String?

  @Option(
    help: ArgumentHelp(
      """
      The service.name of the spans (default: carillon for a node, carillon-worker for a \
      worker).
      """, valueName: "name"))
  var tracesService: String?

  @Option(
    help: ArgumentHelp(
      "The CA certificate with which the collector is verified (default: the system's CAs).",
      valueName: "file"))
  var tracesAuthority: String?

  @Option(
    help: ArgumentHelp(
      "A file of HTTP headers to send to the collector, with one 'Name: value' per line.",
      valueName: "file"))
  var tracesHeaders: String?

  var values: [(String, String?)] {
    [
      ("traces.endpoint", tracesEndpoint), ("traces.sample", tracesSample),
      ("traces.service", tracesService), ("traces.authority", tracesAuthority),
      ("traces.headers", tracesHeaders),
    ]
  }
}
