package dev.evenkeel.chaos;

import java.io.IOException;
import java.net.Socket;
import java.util.List;

/// A network in which processes can run and sockets can be opened.
interface ProcessNetwork {
  /// The host's own network.
  ProcessNetwork LOCAL =
      new ProcessNetwork() {
        @Override
        public String host() {
          return "127.0.0.1";
        }

        @Override
        public List<String> prefix() {
          return List.of();
        }

        @Override
        public Socket socket() {
          return new Socket();
        }
      };

  /// Returns the address at which processes in other networks reach this one.
  String host();

  /// Returns the prefix that runs a command in this network without forking another process.
  List<String> prefix();

  /// Creates an unconnected socket in this network.
  Socket socket() throws IOException;
}
