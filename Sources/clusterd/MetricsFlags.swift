import ArgumentParser
import Configuration

struct MetricsFlags: ParsableArguments {
  // The default strategy drops the value of `--metrics=ADDRESS` if another option follows.
  @Option(
    defaultAsFlag: "true", parsing: .next,
    help: ArgumentHelp(
      """
      Serve /metrics, /livez and /readyz in plain HTTP: at this address, or without one on loopback \
      at the node's port + 90.
      """, valueName: "host:port"))
  var metrics: String?

  @Option(
    help: ArgumentHelp("Serve /metrics only for a bearer token from this file.", valueName: "file"))
  var metricsTokenFile: String?

  var values: [(AbsoluteConfigKey, String?)] {
    [("metrics", metrics), ("metricsTokenFile", metricsTokenFile)]
  }
}
