package dev.evenkeel.chaos;

import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/// Measures the heap of a server after a full garbage collection.
final class LiveHeap implements AutoCloseable {
  /// The server needs this option, so that it is reached over loopback.
  static final String JVM_OPTION = "-Djava.rmi.server.hostname=127.0.0.1";

  private final JMXConnector connector;
  private final MemoryMXBean memory;

  @SuppressWarnings("BanJNDI") // The address is that of a process which the test has started.
  LiveHeap(ServerProcess server) throws IOException, AttachNotSupportedException {
    VirtualMachine jvm = VirtualMachine.attach(Long.toString(server.pid()));
    try {
      connector = JMXConnectorFactory.connect(new JMXServiceURL(jvm.startLocalManagementAgent()));
    } finally {
      jvm.detach();
    }
    memory =
        ManagementFactory.getPlatformMXBean(
            connector.getMBeanServerConnection(), MemoryMXBean.class);
  }

  long bytes() {
    memory.gc();
    return memory.getHeapMemoryUsage().getUsed();
  }

  long bytesMax() {
    return memory.getHeapMemoryUsage().getMax();
  }

  @Override
  public void close() {
    try {
      connector.close();
    } catch (IOException _) {
      // The server has exited.
    }
  }
}
