<?php
// Keeps one synced file for each order.
is_dir('orders') || mkdir('orders');
if ($_SERVER['REQUEST_METHOD'] === 'POST') {
    $file = fopen('orders/' . file_get_contents('php://input'), 'w');
    http_response_code($file && fsync($file) ? 200 : 500);
} else {
    echo json_encode(array_slice(scandir('orders'), 2));
}
