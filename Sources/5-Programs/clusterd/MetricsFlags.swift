import ArgumentParser

struct MetricsFlags: ParsableArguments {
  // The default strategy drops the value of `--metrics=ADDRESS` if another option follows.
  @Option(
    defaultAsFlag: "true", parsing: .next,
    help: ArgumentHelp(
      """
      Serve /metrics, /livez and /readyz over plain HTTP at this address. Without a value, use \
      the loopback address and the node's port + 90.
      """, valueName: "host:port"))
  var metrics: String?

  @Option(
    help: ArgumentHelp(
      "Require a bearer token for /metrics. The file lists the valid tokens, one per line.",
      valueName: "file"))
  var metricsTokenFile: String?

  var values: [(String, String?)] {
    [("metrics", metrics), ("metricsTokenFile", metricsTokenFile)]
  }
}
