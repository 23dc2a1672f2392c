package datapunk.lake.mqtt.broker;

import java.util.OptionalInt;

/**
 * Where the broker listens.
 *
 * @param port without TLS
 * @param tlsPort with the certificate of the lake
 */
public record BrokerConfig(String host, OptionalInt port, OptionalInt tlsPort) {
    public BrokerConfig {
        if (port.isPresent() && port.equals(tlsPort)) {
            throw new IllegalArgumentException("lake.mqtt.port and lake.mqtt.tls.port must differ.");
        }
    }

    /** Whether it listens at all. */
    public boolean isOn() {
        return port.isPresent() || tlsPort.isPresent();
    }
}
