import Units

/// An option through which well-known programs accept a password. Other programs use the same
/// letters for ports and users, so an option applies only after the name of one of its programs.
struct PasswordOption: Sendable {
  enum Form {
    /// Only `-pVALUE`. If a space follows the option, the program prompts for the password.
    case attached
    /// `-pVALUE`, `-p VALUE` or `--pass=VALUE`.
    case any
    /// Like `any`, but later options belong to the command that the program runs.
    case first
    /// The password is the part of the value after this character, as in `-u USER:PASSWORD`.
    case after(Unicode.Scalar)
  }

  let programs: [Bytes]
  let names: [Bytes]
  let form: Form

  static let all = [
    Self(
      "mysql mysqldump mysqladmin mysqlcheck mysqlimport mysqlshow mysqlpump mysqlbinlog mysqlsh "
        + "mariadb mariadb-dump mariadb-admin mariadb-check mariadb-backup mariabackup xtrabackup "
        + "7z 7za 7zr rar unrar", "-p", .attached),
    Self("sshpass", "-p", .first),
    // `login` is the subcommand of docker, podman, helm and others.
    Self("mongo mongosh mongodump mongorestore mongoexport mongoimport login", "-p", .any),
    Self("curl", "-u -U --user --proxy-user", .after(":")),
    Self("lftp", "-u", .after(",")),
    Self("smbclient rpcclient smbget", "-U --user", .after("%")),
    Self("redis-cli valkey-cli", "-a --pass", .any),
    Self("ldapsearch ldapadd ldapmodify ldapdelete ldappasswd ldapwhoami", "-w", .any),
    Self("zip unzip ipmitool sqlcmd mosquitto_pub mosquitto_sub", "-P", .any),
    Self("wget", "--http-password --ftp-password --proxy-password", .any),
    Self("gpg gpg2", "--passphrase", .any),
    Self("openssl", "-pass -passin -passout", .after(":")),
    Self("openssl", "-k", .any),
  ]

  /// Maps each program to a bit set of the indexes of its options in `all`.
  static let byProgram = Dictionary(
    all.enumerated().flatMap { index, option in option.programs.map { ($0, UInt32(1) << index) } },
    uniquingKeysWith: |)

  private init(_ programs: String, _ names: String, _ form: Form) {
    self.programs = programs.utf8.split(separator: .space).map { Bytes($0) }
    self.names = names.utf8.split(separator: .space).map { Bytes($0) }
    self.form = form
  }
}
