/// The version of this build, as `--version`, the status, backups and the log show it.
public enum Release {
  public static let version = "0.3.0"
}
