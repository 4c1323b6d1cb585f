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

  var values: [(AbsoluteConfigKey, String?)] { [("metrics", metrics)] }
}
