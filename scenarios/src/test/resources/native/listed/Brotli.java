import com.aayushatharva.brotli4j.Brotli4jLoader;
import com.aayushatharva.brotli4j.decoder.Decoder;
import com.aayushatharva.brotli4j.encoder.Encoder;

/// Uses a JNI library that is not built in.
class Brotli {
    public static void main(String[] args) throws Exception {
        if (Brotli4jLoader.isAvailable()) {
            var restored = Decoder.decompress(Encoder.compress(new byte[5000]));
            System.out.println("restored " + restored.getDecompressedData().length + " bytes");
        } else {
            System.out.println(Brotli4jLoader.getUnavailabilityCause().getMessage());
        }
    }
}
