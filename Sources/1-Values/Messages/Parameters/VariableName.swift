import Units

/// Decides which names a parameter or a step's output may have. The job's author does not choose their
/// values, so they must not be variables that make a shell, the dynamic linker or a common tool run
/// other code. The list may grow, so replicated state must not depend on it.
public enum VariableName {
  static let maxBytes = 64

  private static let reserved = Set(
    """
    _ PATH IFS ENV BASH BASHOPTS BASHPID SHELL SHELLOPTS CDPATH FPATH GLOBIGNORE EXECIGNORE ZDOTDIR PS0 \
    PS1 PS2 PS3 PS4 PROMPT_COMMAND POSIXLY_CORRECT HISTFILE TMOUT OPTIND OPTARG RANDOM SECONDS LINENO \
    SHLVL UID EUID PPID GROUPS PWD OLDPWD HOME USER LOGNAME TMPDIR TMP TEMP TZ TZDIR LANG LANGUAGE TERM \
    TERMINFO TERMCAP GCONV_PATH GETCONF_DIR LOCPATH NLSPATH HOSTALIASES LOCALDOMAIN RES_OPTIONS \
    RESOLV_HOST_CONF EDITOR VISUAL PAGER MANPAGER BROWSER LESSOPEN LESSCLOSE NODE_OPTIONS NODE_PATH \
    NODE_EXTRA_CA_CERTS NODE_TLS_REJECT_UNAUTHORIZED ESBUILD_BINARY_PATH CLASSPATH JAVA_HOME JAVA_OPTS \
    JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS GEM_HOME GEM_PATH BUNDLE_GEMFILE PHPRC \
    PHP_INI_SCAN_DIR AWKPATH AWKLIBPATH TCLLIBPATH TAR_OPTIONS MAKEFLAGS MAKEFILES GOFLAGS CC CXX \
    RSYNC_RSH RSYNC_CONNECT_PROG CURL_HOME CURL_CA_BUNDLE WGETRC REQUESTS_CA_BUNDLE AWS_CA_BUNDLE \
    AWS_CONFIG_FILE SSLKEYLOGFILE KUBECONFIG DOCKER_HOST DOCKER_CONFIG CONTAINER_HOST PSQLRC GNUPGHOME \
    SSH_AUTH_SOCK GIT_DIR GIT_WORK_TREE GIT_EXEC_PATH GIT_ASKPASS GIT_EDITOR GIT_PAGER GIT_EXTERNAL_DIFF \
    GIT_PROXY_COMMAND GIT_TEMPLATE_DIR GIT_ALLOW_PROTOCOL TRACEPARENT TRACESTATE
    """.split(separator: " ").map(String.init))

  private static let reservedPrefixes = """
    CARILLON_ LD_ DYLD_ BASH_ LC_ XDG_ GLIBC_ MALLOC_ PYTHON PIP_ PERL RUBY LUA_ DOTNET_ OPENSSL_ \
    SSL_CERT_ KRB5 SUDO_ SYSTEMD_ DBUS_ ANSIBLE_ CONTAINERS_ SSH_ASKPASS GIT_SSH GIT_SSL_ GIT_CONFIG \
    GIT_TRACE
    """.split(separator: " ").map(String.init)

  /// Programs read these variables in any letter case.
  private static let proxies = ["http_proxy", "https_proxy", "ftp_proxy", "all_proxy", "no_proxy"]

  /// Returns the reason why the name is rejected, or nil if it is allowed.
  /// - Parameter kind: what the name belongs to, such as "parameter".
  public static func problem(of name: String, kind: String) -> String? {
    guard (1...maxBytes).contains(name.utf8.count), name.first?.isNumber == false,
      name.allSatisfy({ $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "_") })
    else {
      let shown = (name.utf8.count > 80 ? name.prefix(bytes: 80) + "…" : name).withoutNUL
      return """
        invalid \(kind) name '\(shown)': use up to \(maxBytes) letters, digits and \
        underscores, and do not start with a digit
        """
    }
    let lower = name.lowercased()
    guard
      reserved.contains(name) || reservedPrefixes.contains(where: { name.hasPrefix($0) })
        || proxies.contains(lower) || lower.hasPrefix("npm_config_")
    else { return nil }
    return """
      the \(kind) name '\(name)' is reserved, because that variable changes how programs run: choose \
      another name
      """
  }
}
