/// Encrypts the archive and the stored secrets with keys that the operator owns.
///
/// ```
/// key file  = lines of: ID (16 hex digits) ‖ " " ‖ key (32 bytes in Base64) ‖ " active"?
/// encrypted = magic (7) ‖ version (1) ‖ key ID (8) ‖ salt (32) ‖ CRC32C (4) ‖ AES-256-GCM (content)
/// ```
///
/// HKDF-SHA256 derives the ID from the key, and the key of each object from the key and its salt.
/// That key is used once, so the nonce is zero. The header and the object's name within the archive
/// are authenticated. Each object is decrypted once before it is stored.
///
/// A missing key is never damage, because repairs delete what is damaged. Only an intact header can
/// name a missing key. A wrong checksum or tag is damage.
@NullMarked
package dev.evenkeel.platform.encryption;

import org.jspecify.annotations.NullMarked;
