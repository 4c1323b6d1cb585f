import ArgumentParser
import Configuration

/// The flags for traces, of a node and of a worker.
struct TraceFlags: ParsableArguments {
  @Option(
    help: ArgumentHelp(
      "Send traces to this receiver of OTLP over HTTP, such as http://127.0.0.1:4318.",
      valueName: "url"))
  var tracesEndpoint: String?

  @Option(
    help: ArgumentHelp(
      "The share of new traces that is recorded, 0 to 1 (default: 1).", valueName: "ratio"))
  var tracesSample: String?

  @Option(
    help: ArgumentHelp(
      "The service.name of the spans (default: carillon, or carillon-worker).", valueName: "name"))
  var tracesService: String?

  @Option(
    help: ArgumentHelp(
      "The authority of the receiver's certificate (default: the system's).", valueName: "file"))
  var tracesAuthority: String?

  @Option(
    help: ArgumentHelp(
      "Headers for the receiver, a 'Name: value' on each line.", valueName: "file"))
  var tracesHeaders: String?

  var values: [(AbsoluteConfigKey, String?)] {
    [
      ("traces.endpoint", tracesEndpoint), ("traces.sample", tracesSample),
      ("traces.service", tracesService), ("traces.authority", tracesAuthority),
      ("traces.headers", tracesHeaders),
    ]
  }
}
